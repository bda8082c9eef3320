// How people name faults and roles in their tables and in the names of their files.

import { plainName } from '../logs/column-names.js';

type Role = 'leader' | 'follower';

const NO_FAULT_WORDS =
  /^(|none|no|0|false|base(line)?|healthy|normal|control|faultfree|(no|non|without)(faults?|fail(ures?)?|slow))$/;

export const meansNoFault = (text: string): boolean =>
  NO_FAULT_WORDS.test(plainName(text).replaceAll('_', ''));

export function roleNamed(word: string): Role | undefined {
  if (/^(leader|primary|master)$/i.test(word)) return 'leader';
  return /^(follower|secondary|replica|standby|slave)$/i.test(word) ? 'follower' : undefined;
}

/** Divides `leader_crash` or `Slow CPU (follower)` into the fault and the role. */
export function splitRole(text: string): { name: string; role?: Role } {
  const [word, second] = text.split(/[^\p{L}\p{N}]+/u).filter(roleNamed);
  if (!word || second) return { name: text };
  const withFillers = new RegExp(`[\\s_,:(-]*((?<![a-z])(on|of)[ _-](the |a )?)?${word}\\)?`);
  const name = text.replace(withFillers, '').replace(/^[\s_,:-]+/, '');
  return { name: name || text, role: roleNamed(word) };
}

/** `trail` is a common slip. */
const TRIAL =
  /(^|[-_./ ])(trial|trail|run|rep|repeat|repetition|iter|iteration|round|seed)[-_ ]?\d+(?=$|[-_./ ])/gi;

/** For `backup_trial2`, returns `backup`. */
export function withoutTrial(name: string): string {
  const rest = name.replace(TRIAL, '');
  return rest === name ? name : rest.replace(/^[-_./ ]+/, '') || name.replace(/\d+/g, '');
}

/** Reads `7`, `7.0` or `trial-7`. */
export function trialNumberIn(text: string): number | undefined {
  const [, digits] = /^(?:[a-z]+[-_ ]?)?(\d{1,9})(?:\.0+)?$/i.exec(text) ?? [];
  return digits === undefined ? undefined : Number(digits);
}
