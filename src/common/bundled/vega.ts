export * from 'vega';
export { compile } from 'vega-lite';

// vega exports these, but its types lack them
declare module 'vega' {
  export function randomLCG(seed: number): () => number;
  export function setRandom(random: () => number): void;
  export function bin(options: object): { start: number; stop: number; step: number };
}
