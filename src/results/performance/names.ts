// The columns of `performance` that tell its settings apart.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { formatFaultVariant } from '../../vocabulary/fault-labels.js';
import {
  CONTROL_FAULT,
  faultDescription,
  NO_FAULT,
  severityWords,
  withStoredZeroLevel,
} from '../../vocabulary/faults.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { formatNodeCount } from '../../vocabulary/voters.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Configuration, configurationKey } from '../derived/configurations.js';
import type { MeasuredConfiguration } from '../derived/counted-runs.js';
import { SEVERAL_MACHINES } from '../derived/machines.js';
import { combinationNames } from '../derived/systems.js';
import type { PerformanceRow } from './table.js';

type Names = Pick<PerformanceRow, 'setting' | 'database' | 'release' | 'rate' | 'variant' | 'fault_label'>;
type Facts = Record<string, unknown>;
type Naming = (one: MeasuredConfiguration) => string;

const join = (...words: (string | false | null)[]) => words.filter(Boolean).join(', ');

/** A name has those of these words in which the settings differ. */
const LOAD_WORDS: readonly Naming[] = [
  ({ database }) => database ?? '',
  ({ debian_release }) => debian_release ?? '',
  // only the few outages of a study have another load than slices, so only they name it
  ({ workload }) => (workload === SLICED_WORKLOAD ? '' : workload),
  ({ workers }) => (workers === null ? '' : counted(workers, 'worker')),
  (one) => (rateOf(one) === null ? '' : `rate ${rateOf(one)}`),
];

/** Returns a function that names a setting, differently from all others. */
export function configurationNames(
  all: readonly MeasuredConfiguration[],
): (one: MeasuredConfiguration) => Names {
  const loadWords = LOAD_WORDS.filter((words) => new Set(all.map(words)).size > 1);
  const plainName: Naming = (one) => join(faultName(one), ...loadWords.map((words) => words(one)));
  const combination = combinationNames(all);
  const otherSetUp = tellApart(all, (one) => join(plainName(one), combination(one)), setUpFacts);
  const setUp: Naming = (one) => join(combination(one), otherSetUp(one));
  const ties = groupBy(all, (one) => join(plainName(one), setUp(one)));
  return (one) => {
    const tied = ties.get(join(plainName(one), setUp(one))) ?? [];
    const variant = join(setUp(one), tellApart(tied, plainName, scheduleFacts)(one));
    return {
      setting: join(plainName(one), variant),
      database: one.database ?? 'dqlite',
      release: one.debian_release,
      rate: rateOf(one),
      variant: variant || null,
      fault_label: formatFaultVariant(one),
    };
  };
}

/** The role that names and labels state. Empty if the fault has no single known target. */
export function namedRole({
  fault,
  target_role,
}: Pick<MeasuredConfiguration, 'fault' | 'target_role'>): string {
  // a fault on all nodes is stored as one on the leader
  const hitsOneNode = ![NO_FAULT, CONTROL_FAULT].includes(fault) && !faultDescription(fault)?.hitsAll;
  return hitsOneNode && target_role !== NOT_KNOWN ? target_role : '';
}

/** The start of the column `setting`. */
export function faultName(one: Configuration): string {
  const isBareNumber = one.severity !== null && one.severity_unit === null;
  const severity = isBareNumber ? String(one.severity) : withStoredZeroLevel(severityWords(one));
  return join(formatFaultVariant(one), namedRole(one), severity);
}

function rateOf({ arrivals, client_settings }: MeasuredConfiguration): string | null {
  const { rate } = JSON.parse(client_settings ?? '{}');
  return arrivals === 'open' && rate != null ? String(rate) : null;
}

/** What a fault usually shares with its baseline. */
function setUpFacts(one: MeasuredConfiguration): Facts {
  const { database_label, arrivals, runtime, node_address, campaign } = one;
  const client = JSON.parse(one.client_settings ?? '{}');
  const nodes = Object.entries(JSON.parse(one.node_settings ?? '{}'));
  const ofNodes = Object.fromEntries(nodes.map(([name, value]) => [`nodes.${name}`, value]));
  const machine = one.machine || null;
  const [, seed] = one.session.split('\n');
  const facts = {
    database_label,
    arrivals,
    ...client,
    ...ofNodes,
    runtime,
    node_address,
    campaign,
    seed,
    machine,
  };
  // a table of totals may have its own column seed or campaign
  return one.source === 'imported' ? { ...facts, ...client } : facts;
}

function scheduleFacts({
  inject_at_s,
  lift_at_s,
  driver_role,
  scenario,
  trials,
}: MeasuredConfiguration): Facts {
  return { scenario, inject_at_s, lift_at_s, driver_role, first_run: trials[0]?.run_id };
}

/** Returns a function that lists facts as `name=value`. A fact is listed if it tells more settings apart than the name and earlier facts. */
function tellApart(
  all: readonly MeasuredConfiguration[],
  nameOf: Naming,
  factsOf: (one: MeasuredConfiguration) => Facts,
): Naming {
  const described = all.map((one) => ({ name: nameOf(one), facts: factsOf(one) }));
  const list = (facts: Facts, keys: readonly string[]) =>
    join(...keys.map((key) => facts[key] != null && `${key}=${valueText(facts[key])}`));
  const countDistinct = (keys: readonly string[]) =>
    new Set(described.map(({ name, facts }) => join(name, list(facts, keys)))).size;
  const needed: string[] = [];
  for (const key of new Set(described.flatMap(({ facts }) => Object.keys(facts))))
    if (countDistinct([...needed, key]) > countDistinct(needed)) needed.push(key);
  return (one) => list(factsOf(one), needed);
}

function valueText(value: unknown): string {
  return typeof value === 'object' ? JSON.stringify(value).replaceAll('"', '') : String(value);
}

export interface Origins {
  /** The campaign if the dataset has several, and the machine if a configuration was measured on several. */
  origin: string | null;
  /** The part of `origin` without which two configurations would be the same. Keys, and `compare`, match by it. */
  keyOrigin: string | null;
}

/** Returns a function that names where a setting was measured. */
export function sourceNames(
  all: readonly MeasuredConfiguration[],
): (setting: MeasuredConfiguration) => Origins {
  const repeats = [...groupBy(all, (setting) => configurationKey({ ...setting, campaign: '' })).values()];
  const differIn = (field: 'campaign' | 'machine', settings: readonly MeasuredConfiguration[]) =>
    new Set(settings.map((setting) => setting[field])).size > 1;
  const needsCampaign = repeats.some((same) => differIn('campaign', same));
  const needsMachine = [...groupBy(all, configurationKey).values()].some((same) => differIn('machine', same));
  const hasCampaigns = differIn('campaign', all);
  return ({ campaign, machine }) => ({
    origin: join(hasCampaigns && campaign, needsMachine && machine) || null,
    keyOrigin: join(needsCampaign && campaign, needsMachine && machine) || null,
  });
}

/** What a reader sees in place of parts of `setting`, as in `{ 'seed=2026': 'session 1', 'machine=vm': 'machine A' }`. */
export type PlaceNames = Readonly<Record<string, string>>;

/** Returns a function that names the session, the machine and the number of nodes of a configuration. Those without trials come last, and so rename no others. */
export function placeNames(
  all: readonly MeasuredConfiguration[],
): (configuration: MeasuredConfiguration) => PlaceNames {
  const inOrder = (factOf: Naming): string[] => {
    const measured = all.filter(({ trials }) => trials.length > 0).map(factOf);
    const values = new Set([...measured.sort(naturalOrder), ...all.map(factOf)]);
    return [...values].filter((value) => value !== '' && value !== SEVERAL_MACHINES);
  };
  // an imported seed is a parameter of the user
  const seedOf: Naming = ({ session, source }) =>
    source === 'imported' ? '' : (session.split('\n')[1] ?? '');
  const [seeds, machines] = [inOrder(seedOf), inOrder(({ machine }) => machine)];
  return (configuration) => {
    const [seed, machine] = [seedOf(configuration), configuration.machine];
    const index = machines.indexOf(machine);
    const nodes = JSON.parse(configuration.node_settings ?? '{}');
    return {
      ...(nodes.count && { [`nodes.count=${nodes.count}`]: formatNodeCount(nodes) }),
      ...(seed && { [`seed=${seed}`]: `session ${seeds.indexOf(seed) + 1}` }),
      ...(index >= 0 && { [`machine=${machine}`]: `machine ${LETTERS[index] ?? index + 1}` }),
    };
  };
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Returns a text with parts of a configuration's `setting` or `variant`, as a reader sees it. */
export function withPlaceNames(text: string, configuration: Configuration & { places?: PlaceNames }): string {
  const places = Object.entries(configuration.places ?? {});
  return places.reduce((named, [stored, name]) => named.replace(stored, () => name), text);
}

export interface Placed {
  origin?: string | null;
  machine?: string;
  places?: PlaceNames;
}

/** Returns `origin` as a reader sees it. */
export function originLabel({ origin = null, machine, places }: Placed): string | null {
  const name = places?.[`machine=${machine}`];
  if (!origin || !name) return origin;
  return origin === machine ? name : origin.replace(`, ${machine}`, `, ${name}`);
}
