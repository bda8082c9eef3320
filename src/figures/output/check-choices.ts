// Refuses choices that are misspelt, that the data cannot meet, or that would change no figure.

import { closestName, UserError } from '../../common/errors.js';
import { databasesOf } from '../../results/core/one-database.js';
import {
  type Choices,
  givenChoices,
  isAmong,
  type Names,
  type Offer,
  UnmetChoice,
} from '../parts/choices.js';
import { type Figure, type FigureOptions, MissingData, type Queryable } from '../parts/figure.js';
import { CHOICE_OPTIONS } from '../parts/options.js';
import { commonOffer } from '../parts/text/remaining-labels.js';

/**
 * Checks that each choice changes at least one of the figures.
 * @param needsAll whether the user named the figures. If not, those that cannot meet a choice may be left out
 */
export async function checkChoices(
  figures: readonly Figure[],
  open: (figure: Figure) => Promise<Queryable>,
  options: FigureOptions,
  needsAll = true,
): Promise<void> {
  if (choicesToCheck(options).length === 0) return;
  const offers: Offer[] = [];
  const unmet: UserError[] = [];
  for (const figure of figures) {
    try {
      const data = await open(figure);
      offers.push(commonOffer(await databasesOf(data)));
      if (figure.offer) offers.push(figure.offer(await figure.query(data, options)));
    } catch (error) {
      if (error instanceof UnmetChoice) unmet.push(new UserError(`${figure.name}: ${error.message}`));
      else if (!(error instanceof MissingData)) throw error;
      else if (figures.length === 1) return; // drawing it tells what the dataset lacks
    }
  }
  if (unmet[0] && (needsAll || unusedOption(options, offers))) throw unmet[0];
  refuseUnused(options, offers);
}

type CheckedChoice = keyof typeof CHOICE_OPTIONS;

/** The others apply to every figure. */
function choicesToCheck(choices: Choices): CheckedChoice[] {
  return givenChoices(choices).filter((name): name is CheckedChoice => name in CHOICE_OPTIONS);
}

function unusedOption(choices: Choices, offers: readonly Offer[]): CheckedChoice | undefined {
  return choicesToCheck(choices).find((name) => !offers.some(({ options }) => options.includes(name)));
}

export function refuseUnused(choices: Choices, offers: readonly Offer[]): void {
  const unused = unusedOption(choices, offers);
  if (unused)
    throw new UserError(
      `the option ${unused} changes none of the figures that are drawn\nIt is for the five plots and some others: ${CHOICE_OPTIONS[unused].help}`,
    );
  refuseUnknown(
    'fault',
    choices.faults ?? [],
    offers.flatMap(({ faults }) => faults),
  );
  refuseUnknown(
    'label',
    Object.keys(choices.labels ?? {}),
    offers.flatMap(({ labels }) => labels),
  );
}

function refuseUnknown(what: string, names: readonly string[], known: readonly Names[]): void {
  const unknown = names.find((name) => !isAmong(name, known.flat()));
  if (unknown === undefined) return;
  const suggestion = closestName(unknown, known.flat());
  const listed = [...new Set(known.map(([first]) => first))].filter(Boolean);
  throw new UserError(
    `unknown ${what}: ${unknown}${suggestion ? ` (did you mean ${suggestion}?)` : ''}\nThere are:\n  ${listed.join('\n  ')}`,
  );
}
