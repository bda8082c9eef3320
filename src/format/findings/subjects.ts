// How a finding names its fault, its system and its settings.

import { counted } from '../../common/counted.js';
import { isOwnLoad } from '../../results/core/run-filters.js';
import type { Subject } from '../../results/findings/finding.js';
import { faultOf, systemOf } from '../../results/findings/subjects.js';
import { namedRole, originLabel, withPlaceNames } from '../../results/performance/names.js';
import { CONTROL_FAULT, faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { faultLabels, softwareLabels } from '../labels.js';
import { faultInSentence, faultLabel, formatLoad, joinWithCommas, onRole, targetOf } from '../phrases.js';

const BASELINE_SCENARIOS = ['baseline', 'no-fault'];

export interface SubjectWords {
  /** Returns `fault on the leader`. */
  target(subject: Subject): string;
  /** Returns ` (network delay, 10 ms, 9 workers)`. It only has the settings that tell the subject from others. */
  details(subject: Subject): string;
  /** Returns ` in etcd`. Empty if the dataset has only one system. */
  inSystem(subject: Subject): string;
  /** Returns ` in etcd under a fault on the leader (freeze)`, ` without a fault`, or nothing. */
  where(subject: Subject): string;
}

export function subjectWords(all: readonly Subject[], relabel: (text: string) => string): SubjectWords {
  const softwareOf = softwareLabels(all);
  // a file that names no fault may still have had one
  const statesFaults = all.some(({ fault, source }) => fault !== NO_FAULT || source !== 'imported');

  function inSystem(subject: Subject): string {
    const software = relabel(softwareOf(subject));
    const origin = originLabel({ ...subject, origin: subject.keyOrigin });
    if (!software) return origin ? ` in the runs of ${origin}` : '';
    const isRepeated = all.some(
      (other) =>
        other.keyOrigin !== subject.keyOrigin &&
        softwareOf(other) === softwareOf(subject) &&
        faultOf(other) === faultOf(subject),
    );
    // in a list, a comma would split a name
    return ` in ${joinWithCommas(software, isRepeated && origin).replace(/, (.*)/, ' ($1)')}`;
  }

  function details(subject: Subject): string {
    const label = relabel(faultLabel(subject));
    const name = label === faultLabel(subject) ? faultInSentence(subject) : label;
    const isNamed = ![NO_FAULT, CONTROL_FAULT, NOT_KNOWN].includes(subject.fault);
    const words = joinWithCommas(isNamed && name, settingsOf(subject, all));
    return words && ` (${words.replace(/ \(([^()]*)\)/g, ', $1')})`;
  }

  function cause(subject: Subject): string {
    if (subject.fault === CONTROL_FAULT) return ' in the control';
    if (subject.fault !== NO_FAULT) return ` under a ${target(subject)}`;
    return statesFaults ? ' without a fault' : '';
  }

  const where = (subject: Subject) => inSystem(subject) + cause(subject) + details(subject);
  return { target, details, inSystem, where };
}

function target(subject: Subject): string {
  if (faultDescription(subject.fault)?.hitsAll) return 'fault on all nodes';
  const hasRole = namedRole(subject) !== '' && subject.target_role !== 'none';
  return hasRole ? `fault ${onRole(targetOf(subject))}` : 'fault';
}

function settingsOf(subject: Subject, all: readonly Subject[]): string {
  const siblings = all.filter(
    (other) =>
      other.setting !== subject.setting &&
      systemOf(other) === systemOf(subject) &&
      faultOf(other) === faultOf(subject),
  );
  if (!isOwnLoad(subject)) {
    // without a fault, only its scenario says what a run tried
    const isTest =
      subject.fault === NO_FAULT &&
      subject.source === 'measured' &&
      !BASELINE_SCENARIOS.includes(subject.scenario);
    return joinWithCommas(
      isTest && `scenario ${subject.scenario}`,
      faultLabels([subject, ...siblings], () => '')(subject),
    );
  }

  const { workers, rate, variant } = subject;
  const varies = (field: 'workers' | 'rate' | 'variant') =>
    siblings.some((other) => other[field] !== subject[field]);
  return joinWithCommas(
    varies('workers') && workers && counted(workers, 'worker'),
    varies('rate') && rate && formatLoad(rate.endsWith('%') ? rate : `${rate}/s`),
    varies('variant') && variant && withPlaceNames(variant, subject),
  );
}
