// Text that earlier releases generated in a dataset's README.md.

/** Returns the user's notes if 0.1.0 wrote the page. The rest of such a page was generated, so it can be dropped. */
export function notesOfUnmarkedPage(page: string): string | undefined {
  return /^<!-- Made from the data by [\s\S]*<!-- notes: .*-->([\s\S]*)<!-- \/notes -->/.exec(page)?.[1];
}

/** Removes the licence that releases up to 0.4.0 wrote into every page. */
export function withoutUnchosenLicence(page: string): string {
  return page.replace(/(?<=\.) Data: CC-BY-4\.0\.$/m, '');
}
