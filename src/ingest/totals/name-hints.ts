// What the path of a file suggests about its run. These are guesses, so they only go into a mapping that the user checks.

import { NOT_KNOWN } from '../../dataset/schema.js';
import { FAULT_WORDS, kindLabelledToday } from '../../vocabulary/fault-labels.js';
import { FAULT_KINDS, faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { plainName } from '../logs/column-names.js';
import { meansNoFault, roleNamed, withoutTrial } from './fault-words.js';

const SYSTEM =
  /^([a-z]{2,}(db|sql)|etcd|tikv|redis(raft)?|valkey|postgres|cassandra|scylla|zookeeper|consul|[dr]qlite)$/;
const WORKERS =
  /(?:^|_)(?:(\d+)_?(?:threads?|clients?|workers?)|(?:threads?|clients?|workers?)_?(\d+))(?:_|$)/;

export interface Hints {
  scenario: string;
  database?: string;
  fault: string;
  target_role?: string;
  severity?: string;
  workers?: string;
  variant?: string;
}

/** `name` is a path such as `etcd/ssd/delay_leader_50ms_trial2`. */
export function hintsIn(name: string): Hints {
  const scenario = withoutTrial(name);
  const parts = scenario.split('/').map(plainName);
  const words = parts.flatMap((part) => part.split('_'));
  const fault = parts.map(faultIn).findLast(Boolean) ?? NOT_KNOWN;
  const unit = faultDescription(fault)?.unit?.replace('cpus', 'cpus?').replace('percent', 'percent|pct|%');
  const [, before, after] = WORKERS.exec(words.join('_')) ?? [];
  const isExplained = (part: string) =>
    faultIn(part) || WORKERS.exec(part)?.[0] === part || SYSTEM.test(part) || part.split('_').some(roleNamed);
  // the folders above a baseline and its faults, such as ssd and hdd, may be different settings
  const folders = parts.slice(0, -1).filter((part) => !isExplained(part));
  return {
    scenario,
    database: words.find((word) => SYSTEM.test(word)),
    fault,
    target_role: fault === NO_FAULT ? undefined : words.map(roleNamed).findLast(Boolean),
    severity: unit && new RegExp(`(\\d+(?:\\.\\d+)?)(?:${unit})(?![a-z])`, 'i').exec(scenario)?.[1],
    workers: before ?? after,
    variant:
      [...folders, ...(/workload_?[a-f](?![a-z])/.exec(parts.at(-1) ?? '') ?? [])].join(' ') || undefined,
  };
}

/** The longest phrase wins, so that `cpu_contention` is not taken for `cpu`. */
function faultIn(part: string): string | undefined {
  const words = part.match(/[a-z]+/g) ?? [];
  const phrases = [4, 3, 2, 1].flatMap((length) =>
    words.slice(length - 1).map((_, i) => words.slice(i, i + length).join('-')),
  );
  if (phrases.some((one) => !/^(no|false)$/.test(one) && meansNoFault(one))) return NO_FAULT;
  const kindOf = (phrase: string) =>
    FAULT_KINDS.find((kind) => kind === phrase) ??
    kindLabelledToday(phrase) ??
    FAULT_WORDS.find(([, pattern]) => pattern.test(phrase))?.[0];
  return phrases.map(kindOf).find(Boolean);
}
