// The public API: what a notebook or another program imports as `dqlite-reliability`.

// Opening and querying a dataset

export { RESULTS, type Row, TABLES, type TableName } from './compat/old-names.js';
export type { Dataset, Parameter } from './dataset/open.js';
export { listDatasets } from './dataset/places.js';
export { type Data, defaultDataset, openDataset } from './notebook/data/data.js';
export { type Frame, frame } from './notebook/data/frame.js';
export { sql } from './notebook/data/sql.js';
export { OPS, OUTCOMES } from './vocabulary/outcomes.js';

// Plots and notebook output

export type { AnyDrawing as Drawing, PendingDrawing } from './notebook/display/drawing.js';
export { say, show, span } from './notebook/display/show.js';
export { toLatex } from './notebook/display/to-latex.js';
export { vegaLite } from './notebook/display/vega-lite.js';
export type { Channel, PlotOptions } from './notebook/plot/options.js';
export { panels } from './notebook/plot/panels.js';
export { plot } from './notebook/plot/plot.js';
export { type SummarizeOptions, summarize } from './notebook/plot/summarize.js';

// The built-in figures, and defining your own

export { type FigureName, figures } from './figures/index.js';
export { type Figure, figure } from './figures/parts/figure.js';

// Results as typed rows

export { configurations, summary, trials } from './notebook/data/typed-rows.js';
export { baselineOf } from './results/derived/baseline.js';
export {
  type Configuration,
  estimate,
  hardest,
  inOneSession as inOneSitting, // existing notebooks know the function by this older name
} from './results/derived/configurations.js';
export type { SummaryRow } from './results/derived/summary.js';
export type { Trial } from './results/derived/trials.js';
export { runWrites } from './results/derived/writes.js';
export {
  type Comparison,
  comparePublishedOrNone as comparePublished,
} from './results/performance/beside-2022.js';

// Making a dataset

export { type IngestOptions, type IngestReport, ingest } from './ingest/ingest.js';
export { restoredText } from './ingest/restore.js';

// Writing a driver for your own system

export type {
  ClusterStack,
  Connection,
  Operator,
  OwnFault,
  Reader,
  Stack,
  Writer,
} from '../collect/model/stack.js';

// Formatting and errors

export { counted } from './common/counted.js';
export { UserError } from './common/errors.js';
export { severityWords, waitWords } from './format/phrases.js';
export { meanText, ratioText } from './format/quote.js';

// Functions from earlier releases

export { type OutageGroup, outages } from './compat/outages.js';
export { pointToClients } from './compat/point-to-clients.js';
export { ratioToBaseline } from './compat/ratio-to-baseline.js';
