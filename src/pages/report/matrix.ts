import { capitalize } from '../../common/capitalize.js';
import { type Html, html } from '../../common/html.js';
import { formatMeanOutcome, trialsWordsOf } from '../../format/impact.js';
import type { Cell } from '../../format/matrix/columns.js';
import { cellsOf, isCell, type Matrix, type MatrixRow } from '../../format/matrix/matrix.js';
import { matrixHeading, matrixNotes, systemText } from '../../format/matrix/text.js';
import { joinWithCommas, round } from '../../format/phrases.js';
import { meanOutage, rangeText } from '../../format/readings.js';
import { withUnit } from '../../format/units.js';
import { addressOf } from './address.js';
import { inTrialOrder } from './run-groups.js';

/** The time axis ends where the last curve falls below this fraction, which is too low to be seen. */
const MIN_VISIBLE_SHARE = 0.02;

/** The cells of the figure `databases` as a table. Each cell is a link to its first trial. */
export function matrixTable(matrix: Matrix): Html {
  const { rows, columns, absent } = matrix;
  const cells = cellsOf(matrix);
  const endS = Math.ceil(Math.max(1, ...cells.map(curveEndS)));
  const notes = [
    'A row is a system with its client and its settings: another client or other timeouts give other numbers',
    `Each picture lasts from the fault until ${endS}\u00a0s after it`,
    ...matrixNotes(matrix).map(capitalize),
    ...(absent.length > 0 ? [`Not compared: ${absent.join(', ')}`] : []),
  ];
  return html`<p id="matrix-title"><b>${matrixHeading(matrix)}</b>, ${trialsWordsOf(cells)}. <span class="hint">Choose a cell to see its requests.</span></p>
<div class="matrix"><table aria-labelledby="matrix-title" style="--columns: ${columns.length}">
<thead><tr><th scope="col">System and client</th>${columns.map(({ heading }) => html`<th scope="col">${heading}</th>`)}</tr></thead>
<tbody>
${rows.map((row) => rowHtml(row, endS))}</tbody></table></div>
<p class="note">${notes.join('. ')}.</p>`;
}

function curveEndS({ curve }: Cell): number {
  const lastVisible = curve.findLastIndex(({ share }) => share >= MIN_VISIBLE_SHARE);
  return curve[lastVisible + 1]?.s ?? 0;
}

function rowHtml(row: MatrixRow, endS: number): Html {
  const cells = row.cells.map((one) =>
    isCell(one) ? cellHtml(one, endS) : html`<td class="missing">${one.missing}</td>`,
  );
  return html`<tr><th scope="row">${systemText(row)} <small>${row.specialFault ?? row.client}</small></th>${cells}</tr>\n`;
}

function cellHtml(cell: Cell, endS: number): Html {
  const { mean, range, remarks, lost } = cell.words;
  const first = inTrialOrder(cell.trials)[0]!.run_id;
  const outage = meanOutage(cell);
  const trials = outage && range && `trials from ${withUnit(outage.measure.unit, rangeText(outage))}`;
  const spoken = `${joinWithCommas(cell.system, cell.heading)}: ${joinWithCommas(formatMeanOutcome(cell), trials)}`;
  const steps = cell.curve.map(({ s, share }) => `H${round(s, 4)}V${round(1 - share, 3)}`).join('');
  const words = html`<span><b>${mean}</b> <small>${range}</small> ${remarks.map((remark) => html`<em>${remark}</em> `)}${lost && html`<strong>${lost}</strong>`}</span>`;
  const picture = html`<svg viewBox="0 0 ${endS} 1" preserveAspectRatio="none" aria-hidden="true"><path d="M0 1${steps}V1Z"/></svg>`;
  return html`<td><a href="${addressOf({ runs: [first] })}" data-run="${first}" aria-label="${spoken}">${words}${picture}</a></td>`;
}
