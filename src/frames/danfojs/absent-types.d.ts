// Stands for the types that danfojs-node takes from packages that are not installed with it.

/** Of table, plotly, node-fetch and xlsx. */
type Options = Record<string, unknown>;

export type {
  Options as BaseUserConfig,
  Options as Config,
  Options as HeadersInit,
  Options as Layout,
  Options as ParsingOptions,
  Options as TableUserConfig,
  Options as WritingOptions,
};

/** Of papaparse. */
export interface ParseConfig extends Options {}

declare namespace request {
  type CoreOptions = Options;
  type RequiredUriUrl = { uri: string } | { url: string };
}
export default request;
