import { groupBy } from '../../../common/group.js';
import { addressOf, type View } from '../address.js';
import type { RunGroup } from '../run-groups.js';
import { element } from './dom.js';
import type { ShownRun } from './shown-run.js';
import { clampZoom, moved, type Range } from './zoom.js';

/** The buttons that zoom, and the menus that open a run, alone or beside those that are shown. */
export function toolbar(
  view: View,
  endS: number,
  groups: readonly RunGroup[],
  canZoom: boolean,
): HTMLElement {
  const range: Range = view.zoom ?? [0, endS];
  const zoomButton = (id: string, text: string, name: string, wanted: Range) => {
    const address = addressOf({ ...view, zoom: clampZoom(wanted, endS) });
    const disabled = address === addressOf(view);
    const onclick = () => location.assign(address);
    return element('button', { id, type: 'button', ariaLabel: name, title: name, disabled, onclick }, text);
  };
  const isNew = ({ id }: { id: string }) => !view.runs.includes(id);
  const others = groups.filter(({ runs }) => runs.some(isNew));
  const open = groupMenu('open', 'Open…', groups, ({ runs }) => ({ runs: [runs[0]!.id] }));
  const compare = groupMenu('compare', 'Compare with…', others, ({ runs }) => ({
    ...view,
    runs: [...view.runs, runs.find(isNew)!.id],
  }));
  const zoomButtons = [
    zoomButton('zoom-in', '+', 'Zoom in', moved(range, 0.5, 0)),
    zoomButton('zoom-out', '−', 'Zoom out', moved(range, 2, 0)),
    zoomButton('earlier', '←', 'Earlier', moved(range, 1, -0.5)),
    zoomButton('later', '→', 'Later', moved(range, 1, 0.5)),
    zoomButton('zoom-reset', 'Whole run', 'Whole run', [0, endS]),
  ];
  return element(
    'p',
    { className: 'tools' },
    ...(canZoom ? zoomButtons : []),
    element('span', {}, ...(groups.length > 1 ? [open, ' '] : []), ...(others.length > 0 ? [compare] : [])),
  );
}

function groupMenu(
  id: string,
  name: string,
  groups: readonly RunGroup[],
  viewOf: (group: RunGroup) => View,
): HTMLElement {
  const choose = () => {
    if (menu.value === '') return;
    const chosen = groups[Number(menu.value)]!;
    menu.value = '';
    location.assign(addressOf(viewOf(chosen)));
  };
  // on a closed menu, each arrow or letter changes the value. That only browses, and Enter chooses
  let isBrowsing = false;
  const onkeydown = (event: KeyboardEvent) => {
    isBrowsing = event.key !== 'Enter';
    if (isBrowsing || menu.value === '') return;
    event.preventDefault();
    choose();
  };
  const onkeyup = () => {
    isBrowsing = false;
  };
  const onchange = () => isBrowsing || choose();
  const onblur = () => {
    isBrowsing = false;
    menu.value = '';
  };
  const shelves = [...groupBy(groups, ({ shelf }) => shelf)].map(([label, same]) =>
    element('optgroup', { label }, ...same.map((one) => new Option(one.label, String(groups.indexOf(one))))),
  );
  const menu = element(
    'select',
    { id, ariaLabel: name, onchange, onkeydown, onkeyup, onblur },
    element('option', { value: '', hidden: true }, name),
    ...shelves,
  );
  return menu;
}

export function legend(runs: readonly ShownRun[]): HTMLElement {
  const kinds = [
    ...new Set(runs.flatMap(({ points }) => [...new Set(points.map(({ kind }) => kind))])),
  ].sort();
  const entries = kinds.map((kind) => element('span', {}, element('i', { className: kind }), `a ${kind}`));
  const dots = kinds.length > 0 ? 'A dot shows when a request was due, and how long it took. ' : '';
  const down = runs.some(({ late }) => late)
    ? 'Down: the fraction that was not served within 1\u00a0s. '
    : '';
  const hint = element('span', { className: 'hint' }, 'Drag to zoom.');
  return element('p', { className: 'legend note' }, ...entries, element('span', {}, dots, down, hint));
}
