import { counted } from '../common/counted.js';
import { maxOf, minOf } from '../common/extremes.js';
import { groupBy } from '../common/group.js';
import { meanOf } from '../results/core/interval.js';
import type { Configuration } from '../results/derived/configurations.js';
import { faultDurationS } from '../results/derived/trials.js';
import {
  faultName,
  namedRole,
  originLabel,
  type Placed,
  withPlaceNames,
} from '../results/performance/names.js';
import {
  databaseKey,
  databaseLabel,
  distinctLabels,
  isStack,
  type OfDatabase,
  upstreamVersion,
} from '../vocabulary/databases.js';
import { NOT_KNOWN } from '../vocabulary/not-known.js';
import { RELEASES } from '../vocabulary/releases.js';
import { formatNodeCount } from '../vocabulary/voters.js';
import { OWN_WORKLOAD, RUN_WORKLOADS, SLICED_WORKLOAD } from '../vocabulary/workloads.js';
import { capitalize, faultLabel, joinWithCommas, number, uncapitalize } from './phrases.js';

/** Formats the value of each setting that labels can name; other settings are left out. The nodes' settings have the prefix `nodes.`. */
const SETTING_WORDS: Readonly<Record<string, (value: string) => string>> = {
  arrivals: (value) => (value === 'closed' ? 'closed loop' : ''),
  attempt_timeout_s: (value) => `timeout ${value} s`,
  policy: (value) => (value === 'one-writer' ? '' : value),
  rate: (value) => (value.endsWith('%') ? value.replace('%', ' %') : `${value}/s`),
  operation_timeout_s: (value) => (value === 'none' ? 'no deadline' : `deadline ${value} s`),
  tcp_user_timeout_s: (value) => `TCP_USER_TIMEOUT ${value} s`,
  'nodes.busy_timeout_ms': (value) => `busy timeout ${value} ms`,
  'nodes.count': (value) => value,
  'nodes.election_timeout_ms': (value) => `election timeout ${value} ms`,
  'nodes.cpus': (value) => `${value} CPU per node`,
  'nodes.network_latency_ms': (value) => `latency ${value} ms`,
  'nodes.snapshot_threshold': (value) => `threshold ${value}`,
  'nodes.snapshot_trailing': (value) => `trailing ${value}`,
  'nodes.tcp_retries2': (value) => `TCP retries ${value}`,
  'nodes.timeouts': (value) => (value === 'short' ? 'short timeouts' : ''),
  tcp_retries2: (value) => `client’s TCP retries ${value}`,
  workers: (value) => `${value} workers`,
  campaign: (value) => `campaign ${value}`,
};

type Versions = Partial<Pick<Configuration, 'database_version' | 'go_dqlite_version'>>;

type Settings = Pick<
  Configuration,
  'arrivals' | 'client_settings' | 'node_settings' | 'database' | 'debian_release' | 'workers' | 'campaign'
> &
  OfDatabase &
  Versions;

/**
 * Returns a function that names enough settings to tell the configurations apart, such as `closed loop, 5 nodes`.
 * @param nodesFirst whether the database and its release stand before the settings
 */
export function settingLabels(all: readonly Settings[], ignored: readonly string[] = [], nodesFirst = false) {
  const allSettings = all.map(settingsOf);
  const countDistinct = (names: readonly string[]) =>
    new Set(allSettings.map((one) => JSON.stringify(names.map((name) => one[name] ?? null)))).size;
  // a setting is named only if it tells more configurations apart than the settings before it
  const names: string[] = [];
  for (const name of Object.keys(SETTING_WORDS))
    if (!ignored.includes(name) && countDistinct([...names, name]) > countDistinct(names)) names.push(name);
  const clientReleaseOf = (one: Settings) => settingsOf(one)['release'] ?? one.debian_release;
  const hasMixedReleases = all.some((one) => clientReleaseOf(one) !== one.debian_release);
  const nodesOf = softwareLabels(all);
  // a run only records the version of go-dqlite that its nodes have
  const clientOf = (one: Settings) => {
    const release = clientReleaseOf(one);
    const version = all.find((other) => other.debian_release === release)?.go_dqlite_version;
    return version ? `go-dqlite ${upstreamVersion(version)}` : `client of Debian ${release}`;
  };
  return (one: Settings) => {
    const settings = settingsOf(one);
    const words = names
      // a closed loop waits for answers instead of keeping to its rate, so its label leaves the rate out
      .filter((name) => settings[name] != null && (name !== 'rate' || one.arrivals === 'open'))
      // how the driver of a stack retries is up to its own library
      .filter((name) => name !== 'policy' || !isStack(one))
      .map((name) => SETTING_WORDS[name]!(String(settings[name])))
      // shortens `TCP retries 5, client’s TCP retries 5` to `TCP retries 5, client’s too`
      .map((text, _, texts) => (texts.some((other) => text === `client’s ${other}`) ? 'client’s too' : text));
    const nodes = nodesOf(one);
    const software = hasMixedReleases && !isStack(one) ? `${clientOf(one)}${nodes && ` on ${nodes}`}` : nodes;
    // the label of a combination, such as `etcd, 5 nodes`, has its settings already
    const further = words.filter((text) => !software.split(', ').includes(text.replace(/ \(.*/, '')));
    return nodesFirst ? joinWithCommas(software, ...further) : joinWithCommas(...further, software);
  };
}

function settingsOf({ client_settings, node_settings, arrivals, workers, campaign }: Settings) {
  const nodes: Record<string, unknown> = JSON.parse(node_settings ?? '{}');
  if (nodes['count']) nodes['count'] = formatNodeCount(nodes);
  const clients = Object.entries({
    operation_timeout_s: 'none',
    ...JSON.parse(client_settings ?? '{}'),
    arrivals,
    workers,
    campaign,
  });
  return Object.fromEntries([
    ...clients,
    ...Object.entries(nodes).map(([name, value]) => [`nodes.${name}`, value]),
  ]) as Record<string, unknown>;
}

/** Whether labels must name the release, because some database has several. A stack has none. */
export function haveSeveralReleases(
  all: readonly (OfDatabase & Pick<Settings, 'debian_release'>)[],
): boolean {
  const builtIn = all.filter((one) => !isStack(one));
  return [...groupBy(builtIn, databaseKey).values()].some(
    (same) => new Set(same.map(({ debian_release }) => debian_release)).size > 1,
  );
}

type Software = OfDatabase & Versions & Pick<Settings, 'debian_release'>;

/** Returns a function that names what the nodes ran, as far as the runs differ in it: `etcd`, `dqlite 1.18.1`, or an empty string. */
export function softwareLabels(all: readonly Software[]): (one: Software) => string {
  const databaseOf = databaseLabels(all);
  if (!haveSeveralReleases(all)) return databaseOf;
  const hasTwin = (one: Software) =>
    all.some(
      (other) => other.debian_release !== one.debian_release && formatVersion(other) === formatVersion(one),
    );
  return (one) =>
    (!hasTwin(one) && formatVersion(one)) || [databaseOf(one), one.debian_release].filter(Boolean).join(' ');
}

/** Puts the version beside the product's name: `PostgreSQL 17.12 (synchronous)`. */
export function withVersion(label: string, version: string): string {
  const [name, ...settings] = label.split(', ');
  return settings.length > 0 ? `${name} ${version} (${settings.join(', ')})` : `${name} ${version}`;
}

/** Returns `dqlite 1.18.1` for a release of Debian. A user's build is known by its name, and has none. */
export function formatVersion(one: Software): string | undefined {
  const isPackaged = RELEASES.some((release) => release === one.debian_release);
  return isPackaged && one.database_version
    ? withVersion(databaseLabel(one), upstreamVersion(one.database_version))
    : undefined;
}

/** Returns a function that names a system with its release, `dqlite 1.18.1`, or with its source if these differ. Empty if there is only one, which has no name. */
export function systemLabels(all: readonly Sourced[]): (system: Sourced) => string {
  const nameOf = releaseLabels(all);
  if (new Set(all.map(({ origin }) => origin ?? null)).size < 2) return nameOf;
  const namesDiffer = new Set(all.map(nameOf)).size > 1;
  return (system) => {
    // an outage has an origin, but no places
    const placed = all.find(({ origin, places }) => places && origin === system.origin) ?? system;
    return joinWithCommas(originLabel(placed), (namesDiffer || !system.origin) && nameOf(system));
  };
}

type Sourced = Software & Placed;

function releaseLabels(all: readonly Software[]): (one: Software) => string {
  if (haveSeveralReleases(all)) return softwareLabels(all);
  if (all.every(({ database, database_label }) => database === NOT_KNOWN && !database_label)) return () => '';
  const databaseOf = shortDatabaseLabels(all);
  return (one) => formatVersion(one) ?? databaseOf(one);
}

/** Names the system and the load of some runs in a sentence: `System: dqlite 1.18.1; load: 2022’s reads, 9 workers.` */
export function formatSystemAndLoad(
  all: readonly Configuration[],
  ownLabelOf?: (configuration: Configuration) => string | undefined,
): string {
  const { systems, load } = systemAndLoadNames(all, ownLabelOf);
  const parts = [systems && `system: ${systems}`, load && `load: ${load}`].filter(Boolean);
  return parts.length > 0 ? `${capitalize(parts.join('; '))}.` : '';
}

/** Names the systems and the load of some runs: `dqlite 1.18.1` and `2022’s reads, 9 workers`. What is not known is empty. */
export function systemAndLoadNames(
  all: readonly (Configuration & Placed)[],
  ownLabelOf?: (one: Configuration) => string | undefined,
): Record<'systems' | 'load', string> {
  const named = all.filter(({ database }) => database !== null && database !== NOT_KNOWN);
  const databaseOf = shortDatabaseLabels(all);
  const systemOf = (one: Configuration) => (ownLabelOf?.(one) || formatVersion(one)) ?? databaseOf(one);
  // several sources are named at their marks
  const [origin, ...otherOrigins] = new Set(all.map(originLabel));
  const names = new Intl.ListFormat('en-GB').format(new Set(named.map(systemOf)));
  const systems = joinWithCommas(names, otherOrigins.length === 0 && origin);
  const [{ workload, arrivals }] = all as [Configuration];
  const rangeOf = (values: readonly (number | null)[], unit: string) => {
    const known = values.filter((value) => value !== null);
    const ends = new Set([minOf(known), maxOf(known)].map(number));
    return known.length > 0 && `${[...ends].join(' to ')} ${unit}`.replace(/^1 workers/, '1 worker');
  };
  const rates = all.map(({ trials }) =>
    trials[0]!.offered_per_s === null ? null : meanOf(trials.map((trial) => trial.offered_per_s ?? 0)),
  );
  const amount =
    arrivals === 'open'
      ? rangeOf(rates, 'requests/s')
      : rangeOf(
          all.map(({ workers }) => workers),
          'workers',
        );
  const hasName = ![OWN_WORKLOAD, SLICED_WORKLOAD, NOT_KNOWN].includes(workload);
  const name =
    hasName && (workload === 'registers' ? 'key-value' : uncapitalize(RUN_WORKLOADS[workload].label));
  const isMixed = all.some(
    (other) => other.workload !== workload || (other.arrivals === 'open') !== (arrivals === 'open'),
  );
  const load = isMixed ? 'several workloads' : joinWithCommas(mixLabel(all) ?? name, amount);
  return { systems, load };
}

/** Returns `95% reads` if all are of a study with that mix. */
function mixLabel(all: readonly Configuration[]): string | undefined {
  const [reads, ...others] = new Set(
    all.map(
      ({ workload, client_settings }) =>
        workload === SLICED_WORKLOAD && JSON.parse(client_settings ?? '{}').mix?.read,
    ),
  );
  return reads && others.length === 0 ? `${number(100 * reads)}% reads` : undefined;
}

/** A longer label of a stack would leave no room for the plot. */
const MAX_DATABASE_LENGTH = 40;

/** Returns a function that names the database of a row on one line, shortened if need be, and differently from the others. */
export function shortDatabaseLabels(all: readonly OfDatabase[]) {
  return distinctLabels(all, (one) => {
    const letters = [...databaseLabel(one).replace(/\s+/g, ' ')];
    if (letters.length <= MAX_DATABASE_LENGTH) return letters.join('');
    return `${letters
      .slice(0, MAX_DATABASE_LENGTH - 1)
      .join('')
      .trimEnd()}…`;
  });
}

/** Returns a function that names the database of a row. It returns an empty string if all rows have the same database. */
export function databaseLabels(all: readonly OfDatabase[]) {
  const databasesDiffer = new Set(all.map(databaseKey)).size > 1;
  const labelOf = shortDatabaseLabels(all);
  return (one: OfDatabase) => (databasesDiffer ? labelOf(one) : '');
}

/** An import that states no scenario gets one such as `network-loss-leader, loss_pct 5`. Only its details are the user's words. */
export function scenarioLabel({
  scenario,
  source,
  fault,
  target_role,
}: Pick<Configuration, 'scenario' | 'source' | 'fault' | 'target_role'>): string {
  const madeUp = [fault, target_role].filter((part) => part !== NOT_KNOWN).join('-');
  const isMadeUp = source === 'imported' && `${scenario}, `.startsWith(`${madeUp}, `);
  return isMadeUp ? scenario.slice(`${madeUp}, `.length) : scenario;
}

/** If several configurations would get the same label, these details are tried in order. A detail is added if it tells them apart. */
const TIE_BREAKERS = [
  ({ workload }: Configuration) => uncapitalize(RUN_WORKLOADS[workload].label),
  (one: Configuration) => (faultDurationS(one) === null ? 'to the end' : `for ${faultDurationS(one)} s`),
  ({ workers }: Configuration) => (workers === null ? '' : counted(workers, 'worker')),
  // a mix is a name, or the share of each kind of request
  ({ client_settings }: Configuration) =>
    JSON.stringify(JSON.parse(client_settings ?? '{}').mix ?? 'usual mix').replace(/["{}]/g, ''),
  ({ client_settings }: Configuration) => {
    const { keys } = JSON.parse(client_settings ?? '{}');
    return keys ? `${number(keys)} keys` : '';
  },
  ({ node_settings }: Configuration) => `${JSON.parse(node_settings ?? '{}').voters ?? 3} voters`,
  ({ client_settings }: Configuration) => String(JSON.parse(client_settings ?? '{}').variant ?? ''),
  scenarioLabel,
  ({ campaign }: Configuration) => `campaign ${campaign}`,
  ({ driver_role }: Configuration) => `load from the ${driver_role}`,
];

export const faultAndRoleLabel = (configuration: Configuration): string =>
  joinWithCommas(faultLabel(configuration), namedRole(configuration));

/** The label of the fault, followed by all else that the column `setting` needs to tell the configuration from the others. */
export function configurationLabel(configuration: Configuration & Placed & { setting: string }): string {
  const { setting, origin, campaign } = configuration;
  const details = scenarioLabel(configuration);
  const named =
    details === configuration.scenario
      ? setting
      : setting.replace(`, scenario=${configuration.scenario}`, () => details && `, ${details}`);
  const label = named.replace(faultName(configuration), () => faultAndRoleLabel(configuration));
  const lacksCampaign = origin?.startsWith(campaign) && !setting.includes('campaign=');
  return joinWithCommas(withPlaceNames(label, configuration), lacksCampaign && `campaign=${campaign}`);
}

/** Returns a function that labels a configuration with its fault, its severity, and the settings in which it differs from the others. */
export function faultLabels(
  all: readonly Configuration[],
  nameOf: (configuration: Configuration) => string = faultLabel,
) {
  const settings = settingLabels(all, ['workers', 'campaign']);
  const shortLabel = (one: Configuration) => joinWithCommas(nameOf(one), settings(one));
  const keyOf = (one: Configuration) => `${one.target_role}\n${shortLabel(one)}`;
  const detailsOf = detailsWithin(all, keyOf, TIE_BREAKERS);
  return (one: Configuration) => joinWithCommas(shortLabel(one), ...detailsOf(one));
}

type Detail = (configuration: Configuration) => string;

/** Returns a function that lists the details which tell a configuration from the others with its key. */
function detailsWithin(
  all: readonly Configuration[],
  keyOf: Detail,
  candidates: readonly Detail[],
): (configuration: Configuration) => string[] {
  const detailsByKey = new Map<string, (configuration: Configuration) => string[]>();
  for (const [key, ties] of groupBy(all, keyOf)) {
    if (ties.length < 2) continue;
    const index = candidates.findIndex((candidate) => new Set(ties.map(candidate)).size > 1);
    const detailOf = candidates[index];
    if (!detailOf) continue;
    const furtherDetailsOf = detailsWithin(ties, detailOf, candidates.slice(index + 1));
    detailsByKey.set(key, (configuration) => [detailOf(configuration), ...furtherDetailsOf(configuration)]);
  }
  return (configuration) => detailsByKey.get(keyOf(configuration))?.(configuration) ?? [];
}
