import { capitalize } from '../../common/capitalize.js';
import { cached, type Queryable } from '../../results/core/query.js';
import { conditionsByRun } from '../../results/runs/conditions.js';
import { allRuns } from '../../results/runs/run.js';
import { describeMachines } from './machines.js';
import { withOnlyKind } from './only-kind.js';
import { placesLegend } from './places.js';
import { systemSentence } from './systems.js';
import { cpuPeriodClause, durationSentence } from './times.js';
import { listAll, NOT_RECORDED, type Run } from './values.js';
import { workloadSentence } from './workloads.js';

/** The setup of some runs, or else of the whole dataset, in three to five sentences. */
export async function setupParagraph(data: Queryable, runIds?: readonly string[]): Promise<string> {
  if (!runIds) return describeDataset(data);
  const wanted = new Set(runIds);
  const runs = (await allRuns(data)).filter(({ run_id }) => wanted.has(run_id));
  return describeRuns(data, runs);
}

const describeDataset = cached(async (data) => {
  const runs = (await allRuns(data)).filter(({ repeated: wasReplaced }) => !wasReplaced);
  return describeRuns(data, runs);
});

async function describeRuns(data: Queryable, runs: readonly Run[]): Promise<string> {
  const machines = describeMachines(runs, await conditionsByRun(data));
  const sentences = [
    systemSentence(runs),
    machineSentence(machines),
    await withOnlyKind(data, runs, workloadSentence(runs)),
    await durationSentence(data, runs),
    detailSentence(machines, await cpuPeriodClause(data, runs), await placesLegend(data, runs)),
  ];
  return sentences.filter(Boolean).join(' ');
}

type Facts = Readonly<Record<string, string>>;

/** Returns the phrase for a fact in a list, or no phrase if the fact is unknown. */
function phrase(fact: string | undefined, words: (fact: string) => string): string[] {
  return fact && fact !== NOT_RECORDED ? [words(fact.replaceAll('; ', ' or '))] : [];
}

function machineSentence(facts: Facts): string {
  const [hardware] = phrase(facts['Host'], (host) =>
    /^\d+ CPUs?\b/.test(host) ? `a host with ${host}` : host,
  );
  const details = [
    ...phrase(facts['Kernel'], (kernel) => `the kernel was ${kernel}`),
    ...phrase(facts['Swap'], (swap) => (swap === 'none' ? 'there was no swap' : `swap space was ${swap}`)),
    ...phrase(facts['CPUs used'], (cpus) =>
      cpus === 'all' ? 'all CPUs were used' : `processes were ${cpus}`,
    ),
  ];
  const subject = hardware ? `The experiments ran on ${hardware}` : `The hardware was ${NOT_RECORDED}`;
  return details.length > 0 ? `${subject}; ${listAll(details)}.` : `${subject}.`;
}

function detailSentence(facts: Facts, cpuPeriod: string, legend: string): string {
  const clauses = [
    ...(cpuPeriod ? [cpuPeriod] : []),
    ...phrase(facts['Delay injector'], (injector) => `network delays were injected with ${injector}`),
    ...phrase(facts['Swap device'], (device) => `the swap device under memory limits was ${device}`),
  ];
  const text = [listAll(clauses), legend].filter(Boolean).join('; ');
  return text && `${capitalize(text)}.`;
}
