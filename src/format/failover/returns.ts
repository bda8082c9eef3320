import { groupBy } from '../../common/group.js';
import { meanOf } from '../../results/core/interval.js';
import type { Impact, RunImpact } from '../../results/derived/impacts.js';
import type { Return } from '../../results/derived/returns.js';
import { SIGNS, signIn, writeBackIn } from '../../vocabulary/restarts.js';
import { numberText, SECONDS, withUnit } from '../units.js';

type Returns = ReadonlyMap<string, Return>;

/** `%s` stands for the time that the servers took. */
function phraseOf({ recovered }: RunImpact, one: Return | undefined): string {
  if (one?.was_rescued) return 'needed a rescue';
  if (one?.servers_s == null) return recovered ? 'the client, but not all servers' : 'no';
  return recovered ? 'after %s' : 'servers after %s, the client not';
}

/** Tells whether a system came back by itself: `after 16 s`, or `after 16 s (8 of 10 trials); needed a rescue (2 of 10 trials)`. */
export function backByItselfText({ runs }: Impact, returns: Returns): string {
  const groups = [...groupBy(runs, (run) => phraseOf(run, returns.get(run.run_id)))];
  const texts = groups.map(([phrase, some]) => {
    const value = meanOf(some.map(({ run_id }) => returns.get(run_id)?.servers_s ?? 0));
    const text = phrase.replace('%s', withUnit(SECONDS, numberText(SECONDS, { value, isBound: false })));
    return groups.length > 1 ? `${text} (${some.length} of ${runs.length} trials)` : text;
  });
  return texts.join('; ');
}

const EARLY_SIGNS: readonly string[] = [SIGNS.health, SIGNS.cluster];

/** Returns the rescues that failed, and what the numbers of a power cut and of a rolling restart depend on. */
export function restartNotes(impacts: readonly Impact[], returns: Returns): string[] {
  const all = impacts.flatMap(({ runs }) => runs.flatMap(({ run_id }) => returns.get(run_id) ?? []));
  const failures = all.flatMap(({ run_id, rescue_error }) =>
    rescue_error ? `The rescue of ${run_id} failed: ${rescue_error}` : [],
  );
  const notes = all.flatMap(({ injection }) => {
    const [age, sign] = [writeBackIn(injection), signIn(injection)];
    if (age)
      return `Without a sync, this kernel keeps data in memory for ${age}. That is what a power cut can lose.`;
    if (!sign) return [];
    const advice = EARLY_SIGNS.includes(sign)
      ? ' That may come before the node has caught up: isReady(node) can tell.'
      : '';
    return `After each node, the rolling restart waited for ${sign}.${advice}`;
  });
  return [...failures, ...new Set(notes)];
}
