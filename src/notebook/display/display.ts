import { createRequire } from 'node:module';
import { UserError } from '../../common/errors.js';

/** An output in several formats, by MIME type. The front end of Jupyter chooses one. */
export type MimeBundle = Record<string, unknown>;

type Write = (message: { data: MimeBundle; metadata: object; transient: object }, update: boolean) => void;

const require = createRequire(import.meta.url);
const TSLAB_JUPYTER = 'tslab/dist/jupyter.js';

/** The module of tslab that sends outputs to Jupyter. It is needed because tslab's public functions send only one format at a time. */
export function tslabJupyter(): { lastWriteDisplayData: Write | null } {
  return require(TSLAB_JUPYTER);
}

/** `npm run figures` installs no tslab, and a script needs none. */
function isTslabInstalled(): boolean {
  try {
    require.resolve(TSLAB_JUPYTER);
    return true;
  } catch {
    return false;
  }
}

/** Displays an output. `metadata` has options for each format, such as the size of a picture. */
export type Display = (data: MimeBundle, metadata?: object) => void;

export const isInNotebook = (): boolean => isTslabInstalled() && tslabJupyter().lastWriteDisplayData !== null;

/** Returns the function that displays outputs of the running cell. @throws UserError outside of a notebook */
export function currentDisplay(): Display {
  const write = isTslabInstalled() && tslabJupyter().lastWriteDisplayData;
  if (!write) throw new UserError('outputs can only be shown in a notebook: open one with "npm run jupyter"');
  return (data, metadata = {}) => write({ data, metadata, transient: {} }, false);
}
