// Refuses choices that are misspelt, that the data cannot meet, or that would change no figure.

import { inspect } from 'node:util';
import { closestName, UserError, unknownName } from '../../common/errors.js';
import {
  CHOICE_NAMES,
  CHOICE_VALUES,
  type Choices,
  givenChoices,
  isAmong,
  type Names,
  type Offer,
  UnmetChoice,
} from '../parts/choices.js';
import { type Figure, type FigureOptions, MissingData, type Queryable } from '../parts/figure.js';

/** The options of a figure in a notebook and in a paper's file. */
const OPTION_NAMES = [
  ...CHOICE_NAMES,
  'without2022',
  'database',
  'run',
  'width',
  'theme',
  'font',
  'fontSize',
  'dpi',
  'palette',
];

/** Checks the names of options, and the types of the choices among them. */
export function checkOptions(options: Choices, furtherNames: readonly string[]): void {
  const known = [...OPTION_NAMES, ...furtherNames];
  for (const name of Object.keys(options))
    if (!known.includes(name)) throw unknownName('option', name, known);
  const expect = (name: keyof Choices, expected: string, isValid: (value: unknown) => boolean) => {
    if (options[name] !== undefined && !isValid(options[name]))
      throw new UserError(`the option ${name} is ${inspect(options[name])}\nExpected: ${expected}`);
  };
  const areTexts = (all: unknown[]) => all.every((one) => typeof one === 'string');
  for (const name of ['statistic', 'kind', 'scale'] as const)
    expect(name, CHOICE_VALUES[name].join(', '), (value) => CHOICE_VALUES[name].some((one) => one === value));
  for (const name of ['shares', 'withoutTitle', 'withoutNotes'] as const)
    expect(name, 'true or false', (value) => typeof value === 'boolean');
  expect(
    'faults',
    "a list such as ['memory-limit', 'cpu-contention:2']",
    (value) => Array.isArray(value) && value.length > 0 && areTexts(value),
  );
  expect(
    'labels',
    "old and new texts, such as { 'No fault': 'Healthy' }",
    (value) =>
      typeof value === 'object' && value !== null && !Array.isArray(value) && areTexts(Object.values(value)),
  );
}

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
  if (givenChoices(options).length === 0) return;
  const offers: Offer[] = [];
  const unmet: UserError[] = [];
  for (const figure of figures) {
    try {
      if (figure.offer) offers.push(figure.offer(await figure.query(await open(figure), options)));
    } catch (error) {
      if (error instanceof UnmetChoice) unmet.push(new UserError(`${figure.name}: ${error.message}`));
      else if (!(error instanceof MissingData)) throw error;
      else if (figures.length === 1) return; // drawing it tells what the dataset lacks
    }
  }
  if (unmet[0] && (needsAll || unusedOption(options, offers))) throw unmet[0];
  refuseUnused(options, offers);
}

const USED_BY: Partial<Record<keyof Choices, string>> = {
  statistic: 'baseline, leader-latency, follower-latency',
  shares: 'the four plots of faults',
  faults: 'the four plots of faults',
};

function unusedOption(choices: Choices, offers: readonly Offer[]): keyof Choices | undefined {
  return givenChoices(choices).find((name) => !offers.some(({ options }) => options.includes(name)));
}

export function refuseUnused(choices: Choices, offers: readonly Offer[]): void {
  const unused = unusedOption(choices, offers);
  if (unused)
    throw new UserError(
      `the option ${unused} changes none of the figures that are drawn\nIt applies to ${USED_BY[unused] ?? 'the five plots'}, overview and the levels`,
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
