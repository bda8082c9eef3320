// Decides in which of the tests of a comparison one side is worse than the other.

import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { holm } from '../../results/core/holm.js';
import { type Point, SPEED_MEASURES, type Test } from './measures.js';
import { type Contrast, combined, contrastsOf, pValueOf, signedRankPValue } from './moderated-test.js';
import { samplesOf } from './samples.js';

/** Of the 5% false alarms that a comparison may have, the test of all rows gets this, and those of single rows the rest. */
const OVERALL_LEVEL = 0.01;
const ROW_LEVEL = 0.05 - OVERALL_LEVEL;

interface Result extends Record<'moderated' | 'plain', Contrast> {
  test: Test;
  pValue: number;
}

export interface TestResults {
  worse: Set<Test>;
  /** The factor that would just be significant, and so is missed half of the time. */
  detectable: Map<Test, number>;
}

/** A test stays in `worse` if a trial of the suspect gets worse, is censored, or fails. */
export function testWorse(suspect: Point['side'], tests: readonly Test[], margin: number): TestResults {
  const minDifference = Math.log(1 + margin);
  const families = groupBy(tests, ({ question, measure }) => `${question} ${measure}`);
  const results = [...families.values()].flatMap((family) => resultsOf(suspect, family));
  const pValues = results.map(({ moderated, pValue }) => (moderated.difference > minDifference ? pValue : 1));
  const isSignificant = holm(pValues, ROW_LEVEL);
  const alone = results.filter((_, i) => isSignificant[i]);
  const others = results.filter((_, i) => !isSignificant[i]);
  const neededFactor = ({ standardError, degreesOfFreedom }: Contrast) =>
    Math.exp(standardError * jstat.studentt.inv(1 - ROW_LEVEL / results.length, degreesOfFreedom));
  return {
    worse: new Set([...alone, ...worseTogether(others, minDifference)].map(({ test }) => test)),
    detectable: new Map(results.map(({ test, moderated }) => [test, neededFactor(moderated)])),
  };
}

function resultsOf(suspect: Point['side'], family: readonly Test[]): Result[] {
  const samples = samplesOf(family, suspect);
  const contrasts = contrastsOf([...samples.values()]);
  return [...samples].flatMap(([test, sample]) => {
    const contrast = contrasts.get(sample);
    if (!contrast) return [];
    const byRanks = sample.isPaired ? 2 * signedRankPValue(sample.suspect) : 1;
    return { test, ...contrast, pValue: Math.min(pValueOf(contrast.moderated), byRanks) };
  });
}

/** Tests all throughputs at once, and all latencies. If they are worse, returns the rows that show it by themselves. */
function worseTogether(results: readonly Result[], minDifference: number): Result[] {
  const isWorse = (contrast: Contrast) =>
    contrast.difference > minDifference && pValueOf(contrast) < OVERALL_LEVEL;
  // two trials say too little about a row's precision to weight it
  const speeds = results.filter(({ test, plain }) => test.question === 'speed' && plain.degreesOfFreedom > 1);
  const [throughputs = [], ...latencies] = SPEED_MEASURES.map((measure) =>
    speeds.filter(({ test }) => test.measure === measure),
  );
  return [throughputs, latencies.find((rows) => rows.length > 0) ?? []]
    .filter((rows) => rows.length > 1 && isWorse(combined(rows.map(({ plain }) => plain))))
    .flatMap((rows) => rows.filter(({ plain }) => isWorse(plain)));
}
