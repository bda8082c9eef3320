import { readFile, writeFile } from 'node:fs/promises';

/** A measurement of how far another host's clock is ahead of this machine's. */
interface Offset {
  readonly atNs: bigint; // when the measurement was made, on this machine's clock
  readonly offsetNs: bigint;
  readonly errorNs: bigint;
}

/** The Unix time in ms at which `performance.now()` was 0. */
let originMs = performance.timeOrigin;

/** Returns this machine's Unix time in ns. It is right to within 1 ms, and gets more precise with each call. */
export function preciseUnixNs(): bigint {
  const earliestMs = Date.now();
  const elapsedMs = performance.now();
  const latestMs = Date.now() + 1;
  // the origin is some ms off on a busy machine, and does not move when the system's clock is set or the machine sleeps
  const nowMs = Math.min(Math.max(originMs + elapsedMs, earliestMs), latestMs);
  originMs = nowMs - elapsedMs;
  return BigInt(Math.round(nowMs * 1000)) * 1000n;
}

/** Returns the offset of a remote clock that was read at some moment between sending a request and receiving its response. */
function offsetOf(sentNs: bigint, remoteNs: bigint, receivedNs: bigint): Offset {
  const atNs = sentNs + (receivedNs - sentNs) / 2n;
  return { atNs, offsetNs: remoteNs - atNs, errorNs: (receivedNs - sentNs + 1n) / 2n };
}

/** Reads a host's clock repeatedly. Returns the offset from the fastest response, which has the smallest error. */
export async function measureOffset(
  readRemoteNs: () => Promise<bigint>,
  readLocalNs: () => bigint,
  attempts = 8,
): Promise<Offset> {
  let best: Offset | undefined;
  for (let i = 0; i < attempts; i++) {
    const sentNs = readLocalNs();
    const remoteNs = await readRemoteNs();
    const offset = offsetOf(sentNs, remoteNs, readLocalNs());
    if (!best || offset.errorNs < best.errorNs) best = offset;
  }
  return best!;
}

/** Returns by how much the offset of a clock has changed between two measurements; 0 if their errors can explain the difference. */
function driftNs(previous: Offset, next: Offset): bigint {
  const difference = next.offsetNs - previous.offsetNs;
  const distance = difference < 0n ? -difference : difference;
  return distance > previous.errorNs + next.errorNs ? distance : 0n;
}

/** The clock of another host during a run. Between two measurements, its offset is interpolated. */
export class HostClock {
  readonly offsets: Offset[] = [];

  /** Adds a measurement. The new entry reuses the previous offset if that was at least as precise, and the clock has not drifted since. */
  add(sentNs: bigint, remoteNs: bigint, receivedNs: bigint): void {
    const offset = offsetOf(sentNs, remoteNs, receivedNs);
    const last = this.offsets.at(-1);
    if (last?.atNs === offset.atNs) return; // the samples of several containers share one measurement
    const canReuseLast = last && last.errorNs <= offset.errorNs && driftNs(last, offset) === 0n;
    this.offsets.push(canReuseLast ? { ...last, atNs: offset.atNs } : offset);
  }

  /** Keeps only the newest measurement, so that earlier runs do not affect the precision of the next. */
  forgetOldOffsets(): void {
    this.offsets.splice(0, this.offsets.length - 1);
  }

  toLocalMs(remoteMs: number): number {
    return Number(this.toLocalNs(BigInt(remoteMs) * 1_000_000n) / 1_000_000n);
  }

  toLocalNs(remoteNs: bigint): bigint {
    return remoteNs - this.offsetAt(remoteNs);
  }

  /** Returns the largest possible error of a converted time. It includes changes of the offset between two measurements. */
  errorNs(): bigint {
    const errors = this.offsets.map((one, i) => {
      const next = this.offsets[i + 1] ?? one;
      return driftNs(one, next) + (one.errorNs > next.errorNs ? one.errorNs : next.errorNs);
    });
    return errors.reduce((max, one) => (one > max ? one : max), 0n);
  }

  private offsetAt(remoteNs: bigint): bigint {
    const hostTimeOf = (one: Offset) => one.atNs + one.offsetNs;
    const nextIndex = this.offsets.findIndex((one) => hostTimeOf(one) >= remoteNs);
    const after = this.offsets.at(nextIndex)!; // if all offsets are earlier, the index is -1, which picks the last one
    if (nextIndex <= 0) return after.offsetNs;
    const before = this.offsets[nextIndex - 1]!;
    const span = hostTimeOf(after) - hostTimeOf(before);
    return before.offsetNs + ((after.offsetNs - before.offsetNs) * (remoteNs - hostTimeOf(before))) / span;
  }
}

/** Converts the Unix times in `client.json`, or in an output file of the 2022 benchmark, from the driver's clock to this machine's. */
export async function convertDriverTimes(path: string, clock: HostClock): Promise<void> {
  const text = await readFile(path, 'utf8');
  // edit the text directly, because JSON.parse would round numbers of this size
  const convert = (_: string, prefix: string, ns: string) => `${prefix}${clock.toLocalNs(BigInt(ns))}`;
  // in an output file of the 2022 benchmark, the line of an operation begins with its time
  await writeFile(path, text.replace(/("unix_ns":\s*|^(?=\d{19} ))(\d+)/gm, convert));
}
