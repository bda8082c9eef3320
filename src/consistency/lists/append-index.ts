import { addTo } from '../../common/group.js';
import { type Key, type ListOperation, mayHaveHappened, type StoredValue } from '../history.js';

export interface Append {
  readonly operation: ListOperation;
  readonly value: StoredValue;
  /** The position of the append within its transaction. */
  readonly step: number;
}

/** Why no append explains an element that a read returned. */
type ElementAnomaly = 'aborted read' | 'unwritten value' | 'duplicate append';
type OnInvalid = (value: StoredValue, anomaly: ElementAnomaly) => void;

/** An index of all appends, whatever their outcome, by list and element. After a retry, an element has several appends. */
export class AppendIndex {
  private readonly byKey = new Map<Key, Map<StoredValue, Append[]>>();

  constructor(operations: readonly ListOperation[]) {
    for (const operation of operations) {
      operation.argument.forEach(([f, key, value], step) => {
        if (f !== 'append') return;
        const values = this.byKey.get(key) ?? new Map<StoredValue, Append[]>();
        this.byKey.set(key, values);
        addTo(values, value, { operation, value, step });
      });
    }
  }

  keys(): Key[] {
    return [...this.byKey.keys()];
  }

  values(key: Key): StoredValue[] {
    return [...(this.byKey.get(key)?.keys() ?? [])];
  }

  appendsOf(key: Key, value: StoredValue): readonly Append[] {
    return this.byKey.get(key)?.get(value) ?? [];
  }

  /** Returns the appends that may have put an element into a list: those that succeeded, or whose outcome is unknown. */
  candidatesOf(key: Key, value: StoredValue): readonly Append[] {
    const appends = this.appendsOf(key, value);
    return appends.every(isCandidate) ? appends : appends.filter(isCandidate);
  }

  /** Returns the elements of a read that an append explains. Calls `onInvalid` for each other element. */
  validElements(key: Key, list: readonly StoredValue[], onInvalid?: OnInvalid): StoredValue[] {
    const counts = new Map<StoredValue, number>();
    return list.filter((value) => {
      const count = (counts.get(value) ?? 0) + 1;
      counts.set(value, count);
      const anomaly = this.anomalyOf(key, value, count);
      if (anomaly) onInvalid?.(value, anomaly);
      return !anomaly;
    });
  }

  private anomalyOf(key: Key, value: StoredValue, count: number): ElementAnomaly | undefined {
    const candidateCount = this.candidatesOf(key, value).length;
    if (candidateCount > 0) return count > candidateCount ? 'duplicate append' : undefined;
    const hasFailed = this.appendsOf(key, value).some(({ operation }) => operation.outcome === 'fail');
    return hasFailed ? 'aborted read' : 'unwritten value';
  }
}

function isCandidate({ operation }: Append): boolean {
  return mayHaveHappened(operation);
}
