/** What the page shows of its runs. The part of the address after `#` keeps it, so that a view can be sent as a link. */
export interface View {
  /** The cell of the matrix is that of the run. */
  readonly runs: readonly string[];
  /** In seconds from the start of the load. */
  readonly zoom?: readonly [from: number, to: number] | undefined;
}

/** Returns `#run=a&run=b&from=4.5&to=12`. */
export function addressOf({ runs, zoom }: View): string {
  const fields = new URLSearchParams(runs.map((run): [string, string] => ['run', run]));
  if (zoom) for (const [i, name] of ['from', 'to'].entries()) fields.set(name, String(zoom[i]));
  return `#${fields}`;
}

/** Returns undefined if the address names no run. A zoom that is no span of time is ignored. */
export function viewAt(hash: string): View | undefined {
  const fields = new URLSearchParams(hash.slice(1));
  const runs = fields.getAll('run');
  if (runs.length === 0) return undefined;
  const [from, to] = [Number(fields.get('from')), Number(fields.get('to'))];
  return from >= 0 && to > from && Number.isFinite(to) ? { runs, zoom: [from, to] } : { runs };
}

/** Returns `#runs`, or `#run=a&section=runs` if the address names a view. */
export function withSection(hash: string, section: string): string {
  const view = viewAt(hash);
  return view ? `${addressOf(view)}&${new URLSearchParams({ section })}` : `#${section}`;
}

/** Returns the id of the element to which an address leads. */
export function sectionAt(hash: string): string {
  if (!viewAt(hash)) return hash.slice(1);
  return new URLSearchParams(hash.slice(1)).get('section') ?? 'viewer';
}
