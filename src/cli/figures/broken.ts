import { say } from '../../common/say.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { Exit } from '../terminal.js';

/** Names the figures that threw an error, and ends the command with status 1. Call it last. */
export function reportBroken(outcomes: readonly FigureOutcome[]): void {
  const broken = outcomes.filter(({ threw }) => threw);
  if (broken.length === 0) return;
  for (const { figure, missing } of broken) say(`error: ${figure.name} ${missing}`);
  say('This is a bug in the figure, not a lack of data. Unless the figure is your own, please report it.');
  throw new Exit(1);
}
