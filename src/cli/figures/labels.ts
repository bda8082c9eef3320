import type { Choices } from '../../figures/parts/choices.js';
import { isAmong } from '../../figures/parts/choices.js';
import { NO_FAULT_NAMES } from '../../figures/parts/text/names.js';

/** With `--values baseline=etcd`, figures call the baseline “etcd”, unless `--labels` names it. A level such as 0 is no name. */
export function labelsWithBaseline({
  labels,
  values = '',
}: Choices & { values?: string }): Choices['labels'] {
  const [, name] = /(?:^|,)\s*baseline=(\p{L}[^,+]*)(?:,|$)/u.exec(values) ?? [];
  const isLabelled = Object.keys(labels ?? {}).some((old) => isAmong(old, NO_FAULT_NAMES));
  return name && !isLabelled ? { ...labels, [NO_FAULT_NAMES[0]]: name } : labels;
}
