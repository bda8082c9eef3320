export { type DataFrame, default as danfo, type Series } from 'danfojs-node';
// @ts-expect-error: papaparse is installed with danfojs-node, and has no types
export { default as Papa } from 'papaparse';
