import { addressOf, sectionAt, type View, viewAt } from '../address.js';
import type { PageIndex } from '../page.js';
import type { RunGroup } from '../run-groups.js';
import { byId, element } from './dom.js';
import { watchPointer } from './pointer.js';
import { runPanel } from './run-panel.js';
import { hasTimeline, type ShownRun, shownRun } from './shown-run.js';
import type { Source } from './source.js';
import { drawTimeline, latencyRange } from './timeline.js';
import { legend, toolbar } from './toolbar.js';
import { clampZoom, type Range } from './zoom.js';

/** Shows the runs that the address names, now and whenever it changes. Each control only changes the address. */
export async function startViewer({ groups, opening }: PageIndex, source: Source): Promise<void> {
  const container = byId('view');
  const groupOf = new Map(
    groups.flatMap((group) => group.runs.map(({ id }): [string, RunGroup] => [id, group])),
  );
  let view: View = { runs: opening };
  let runs: ShownRun[] = [];
  let redraw = () => {};

  const show = async (wanted: View) => {
    view = wanted;
    const unknown = wanted.runs.filter((id) => !groupOf.has(id));
    const known = wanted.runs.filter((id) => groupOf.has(id));
    const ids = known.length > 0 ? known : opening;
    const load = async (id: string) => runs.find((one) => one.id === id) ?? shownRun(await source.run(id));
    const loaded = await Promise.all(ids.map(load));
    if (view !== wanted) return; // the reader has moved on
    runs = loaded;
    const endS = Math.max(...runs.map(({ duration_s }) => duration_s)) || 1;
    const current = { runs: ids, zoom: wanted.zoom && clampZoom(wanted.zoom, endS) };
    const panels = runs.map((run, place) =>
      runPanel({ run, place, group: groupOf.get(run.id)!, view: current, source }),
    );
    const canZoom = runs.some(hasTimeline);
    const focused = container.contains(document.activeElement) ? document.activeElement!.id : '';
    const opened = [...container.querySelectorAll('details[open][id]')].map(({ id }) => id);
    container.replaceChildren(
      ...unknown.map((id) =>
        element('p', { role: 'alert' }, `This page has no run “${id}”. The link may be of another dataset.`),
      ),
      toolbar(current, endS, groups, canZoom),
      ...(canZoom ? [legend(runs)] : []),
      ...panels.map(({ panel }) => panel),
    );
    redraw = () => {
      const seconds: Range = current.zoom ?? [0, endS];
      const axes = { seconds, ms: latencyRange(runs), widthPx: container.clientWidth, runs: runs.length };
      const plots = panels.flatMap(({ plot }, i) =>
        hasTimeline(runs[i]!) ? { plot, lanes: drawTimeline(runs[i]!, axes) } : [],
      );
      for (const { plot, lanes } of plots) plot.replaceChildren(lanes.svg);
      watchPointer(plots, (range) =>
        location.assign(addressOf({ runs: ids, zoom: range && clampZoom(range, endS) })),
      );
    };
    redraw();
    for (const id of opened) document.getElementById(id)?.setAttribute('open', '');
    if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
    // the headline tells of the opening runs
    document.getElementById('found')?.toggleAttribute(
      'hidden',
      ids.some((id) => !opening.includes(id)),
    );
    const shownGroups = ids.map((id) => groupOf.get(id));
    for (const link of document.querySelectorAll<HTMLElement>('.matrix a'))
      link.ariaCurrent = shownGroups.includes(groupOf.get(link.dataset['run']!)) ? 'true' : null;
  };

  const showProblem = ({ message }: Error) => {
    redraw = () => {};
    container.replaceChildren(element('p', { role: 'alert' }, message));
  };
  const reveal = () => {
    byId('viewer').focus({ preventScroll: true });
    byId('viewer').scrollIntoView();
  };
  addEventListener('hashchange', () => {
    // the address of a section leaves the view as it is
    const wanted = location.hash ? viewAt(location.hash) : { runs: opening };
    if (wanted) show(wanted).catch(showProblem);
  });
  addEventListener('click', (event) => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[data-run]');
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // the address changes first, so that “back” returns to the place of the link
    event.preventDefault();
    location.assign(link.hash);
    reveal();
  });
  let widthPx = container.clientWidth;
  addEventListener('resize', () => {
    if (widthPx !== container.clientWidth) redraw();
    widthPx = container.clientWidth;
  });
  const linked = viewAt(location.hash);
  await show(linked ?? view);
  if (sectionAt(location.hash) === 'viewer') reveal();
}
