import type { Found } from './values.js';

/** Remembers the keys that writes may have changed, for the final reads. */
export class WrittenKeys {
  /** Has the highest value of each key that was acknowledged, or 0, and the highest that was sent. */
  private readonly values = new Map<number, { acknowledged: number; sent: number }>();
  private readonly unread = new Set<number>();

  update(key: number, value: number, isOk: boolean): void {
    const { acknowledged = 0, sent = 0 } = this.values.get(key) ?? {};
    this.values.set(key, {
      acknowledged: Math.max(acknowledged, isOk ? value : 0),
      sent: Math.max(sent, value),
    });
    this.unread.add(key);
  }

  /** Returns the keys that have been updated since the last call, in order. */
  takeUnread(): number[] {
    const keys = [...this.unread].sort((a, b) => a - b);
    this.unread.clear();
    return keys;
  }

  lastSent(key: number): number {
    return this.values.get(key)!.sent;
  }

  /** Whether a read lacks the acknowledged value: it found none, an older one, or one that was never sent to this key. */
  isMissing(key: number, found: Found): boolean {
    const { acknowledged, sent } = this.values.get(key)!;
    return acknowledged > 0 && (typeof found !== 'number' || found < acknowledged || found > sent);
  }
}
