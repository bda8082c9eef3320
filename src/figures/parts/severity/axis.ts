// The severity of a fault as an x axis.

import { formatFaultVariant, HOG_PLACES, round } from '../../../format/phrases.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import { faultDescription } from '../../../vocabulary/faults.js';
import { type Choices, labelFor } from '../choices.js';
import { faultNames } from '../text/names.js';

const UNIT_LABELS = new Map([
  ['burners', 'CPU hogs'],
  ['cpus', 'CPUs'],
  ['bytes_per_s', 'kB/s'],
  ['percent', '%'],
]);

/** The severity in the unit of `severityTitle`. Null if the fault has none. */
export function severityLevel({ severity, severity_share, severity_unit }: Configuration): number | null {
  if (severity_share != null) return round(100 * severity_share);
  return severity !== null && severity_unit === 'bytes_per_s' ? severity / 1000 : severity;
}

/** Returns `Network delay (ms)`. Configurations with the same title share an axis. */
export function severityTitle(configuration: Configuration, choices: Choices = {}): string {
  const ownName = labelFor(choices, faultNames(configuration));
  const unit = unitOf(configuration);
  const hogPlace = HOG_PLACES.get(configuration.fault);
  if (!ownName && hogPlace && unit === 'CPU hogs') return `${unit} ${hogPlace}`;
  const name = ownName ?? formatFaultVariant(configuration);
  return unit ? `${name} (${unit})` : name;
}

function unitOf({ severity_share, severity_unit }: Configuration): string {
  if (severity_share != null) return '% of fault-free usage';
  const unit = severity_unit?.replace(/^burners.*/, 'burners') ?? '';
  return UNIT_LABELS.get(unit) ?? unit;
}

export const isWorseIfLower = ({ fault }: Configuration): boolean =>
  faultDescription(fault)?.worse === 'less';
