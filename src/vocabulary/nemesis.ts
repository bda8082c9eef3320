/** The faults of Jepsen's nemesis that this project has too. Any other keeps Jepsen's name, such as `partition`. */
export const NEMESIS_FAULTS: Readonly<Record<string, string>> = { kill: 'crash', pause: 'pause' };

/** The actions by which a nemesis kills nodes. */
export const KILLS: readonly string[] = ['kill', 'crash'];
