import { type NodeSettings, REAL_DISK } from '../model/node-settings.js';

/** Names the values that `chosen` has of the settings that `stated` lists. */
export function nodeLabels(
  stated: Record<string, unknown>,
  chosen: Record<string, unknown> & Pick<NodeSettings, 'count' | 'voters'>,
  doAllVote = false,
): string[] {
  const listed = Object.keys(stated).filter((name) => [stated[name]].flat().length > 1);
  const named = Object.entries(chosen).filter(([name]) => listed.includes(name));
  const labels = named.map(([name, value]) => nodeSettingLabel(name, value));
  const { count = 3, voters = 3 } = chosen;
  const namesOnlyCount = listed.includes('count') && !listed.includes('voters');
  return namesOnlyCount && !doAllVote && voters < count ? [...labels, `${voters} voters`] : labels;
}

/** Such as `5 nodes` or `network latency 50 ms`. */
function nodeSettingLabel(name: string, value: unknown): string {
  if (value === REAL_DISK) return 'real disk';
  const noun = { count: 'nodes', voters: 'voters', standbys: 'standbys', cpus: 'CPU per node' }[name];
  if (noun) return `${value} ${noun}`;
  const [, words = name, unit = ''] = /^(.*)_(ms|MB)$/.exec(name) ?? [];
  return `${words.replaceAll('_', ' ')} ${value} ${unit}`.trim();
}
