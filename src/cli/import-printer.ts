import { printAside } from './terminal.js';

export type ImportPrinter = (preview: string, notes: readonly string[]) => void;

/** Returns a function for all imports of one command. It prints the preview of only the first, and each note once. */
export function importPrinter(showsPreview = true): ImportPrinter {
  let isPreviewDue = showsPreview;
  const printedNotes = new Set<string>();
  return (preview, notes) => {
    if (isPreviewDue) printAside(preview);
    isPreviewDue = false;
    for (const note of notes) {
      if (!printedNotes.has(note)) printAside(`note: ${note}\n`);
      printedNotes.add(note);
    }
  };
}
