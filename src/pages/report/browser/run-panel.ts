import { addressOf, type View } from '../address.js';
import type { RunGroup } from '../run-groups.js';
import type { Tabular } from '../tabular.js';
import { button, downloadFile, element } from './dom.js';
import { figureArticle } from './figure.js';
import { hasTimeline, type ShownRun } from './shown-run.js';
import type { Source } from './source.js';
import { svgFile } from './svg.js';
import { dataTable, tableToCsv } from './table.js';

interface Panel {
  run: ShownRun;
  /** Its index in the runs of the view. */
  place: number;
  group: RunGroup;
  view: View;
  source: Source;
}

/** Returns the words and controls of one run, and the element into which its time line is drawn. */
export function runPanel(parts: Panel): { panel: HTMLElement; plot: HTMLElement } {
  const { run, place, group, view } = parts;
  const plot = element('div', { className: 'timeline' });
  const close = button('×', () =>
    location.assign(addressOf({ ...view, runs: view.runs.toSpliced(place, 1) })),
  );
  close.ariaLabel = `Close ${group.label}`;
  const { trial } = group.runs.find(({ id }) => id === run.id)!;
  const name = group.runs.length > 1 ? `Trial ${trial}. ` : '';
  const panel = element(
    'div',
    { className: 'run' },
    element('header', {}, element('h3', {}, group.label), ...(view.runs.length > 1 ? [close] : [])),
    element('p', { className: 'note' }, group.summary),
    ...(group.runs.length > 1 ? [trialLinks(parts)] : []),
    element('p', { className: 'outcome' }, `${name}${run.outcome && `${run.outcome}.`}`),
    plot,
    element('p', { className: 'note' }, run.notes.join(' ')),
    ...titledTable('Totals', `${run.id}-totals`, run.totals),
    ...titledTable('Slices', `${run.id}-slices`, run.slices),
    ...(hasTimeline(run) || (parts.source.figuresOf && !run.slices) ? [details(parts, plot)] : []),
  );
  return { panel, plot };
}

function titledTable(title: string, fileName: string, table: Tabular | undefined): HTMLElement[] {
  return table ? [element('h4', {}, title), dataTable(fileName, table)] : [];
}

/** Each link keeps the zoom and the other runs. */
function trialLinks({ run, place, group: { runs }, view }: Panel): HTMLElement {
  const link = (id: string, index: number, ...content: (Node | string)[]) => {
    const href = addressOf({ ...view, runs: view.runs.with(place, runs.at(index % runs.length)!.id) });
    return element('a', { id: `trial-${place}-${id}`, href }, ...content);
  };
  const current = runs.findIndex(({ id }) => id === run.id);
  const trials = runs.map(({ id, trial, outage, lost }, i) =>
    Object.assign(
      link(
        String(i),
        i,
        element('small', {}, `${trial}${outage && ':'}`),
        ` ${outage}`,
        lost && element('b', {}, `, ${lost}`),
      ),
      {
        title: id,
        ariaCurrent: i === current ? 'true' : null,
      },
    ),
  );
  return element(
    'p',
    { className: 'tools trials', role: 'group', ariaLabel: 'Trials' },
    Object.assign(link('previous', current - 1, '‹'), { ariaLabel: 'Previous trial' }),
    Object.assign(link('next', current + 1, '›'), { ariaLabel: 'Next trial' }),
    ...trials,
  );
}

function details({ run, place, source }: Panel, plot: HTMLElement): HTMLElement {
  const more = element(
    'details',
    { id: `details-${place}` },
    element('summary', {}, `Events and downloads of ${run.id}`),
  );
  const requests = () => ({
    names: ['due_s', 'kind', 'outcome', 'reason', 'latency_ms'],
    rows: run.points.map(({ s, kind, outcome, reason, ms }) => [s, kind, outcome, reason, ms || null]),
  });
  const fill = async () => {
    const picture = button('Picture (SVG)', () =>
      downloadFile(`${run.id}.svg`, svgFile(plot.querySelector('svg')!)),
    );
    const csv = button('Drawn requests (CSV)', async () =>
      downloadFile(`${run.id}.csv`, await tableToCsv(requests())),
    );
    const figures = element('div', { className: 'figures' });
    const downloads = element(
      'p',
      { className: 'tools' },
      ...(hasTimeline(run) ? [picture] : []),
      ...(run.points.length > 0 ? [csv] : []),
    );
    more.append(downloads, ...(run.events.rows.length > 0 ? [dataTable('events', run.events)] : []), figures);
    figures.append(...((await source.figuresOf?.(run.id)) ?? []).map(figureArticle));
  };
  more.addEventListener('toggle', fill, { once: true });
  return more;
}
