import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { convertDriverTimes, HostClock, measureOffset, preciseUnixNs } from './host-clock.js';

const MS = 1_000_000n;
const SKEW = 2000n * MS;

/** Returns a clock here, and one of a host that is 2 s ahead, with round trips of these times in ms. */
function hosts(there: readonly number[], back: readonly number[]) {
  let now = 1_700_000_000_000n * MS;
  let asked = 0;
  return {
    here: () => now,
    async ask() {
      now += BigInt(there[asked % there.length]!) * MS;
      const stamp = now + SKEW;
      now += BigInt(back[asked++ % back.length]!) * MS;
      return stamp;
    },
  };
}

test('the offset of a clock that is 2 s ahead is found within its error, and the fastest answer counts', async () => {
  const { ask, here } = hosts([40, 3, 90], [2, 1, 8]);
  const { offsetNs, errorNs } = await measureOffset(ask, here);
  assert.equal(errorNs, 2n * MS);
  const off = offsetNs - SKEW;
  assert.ok(off <= errorNs && -off <= errorNs, `${offsetNs} ± ${errorNs}`);
});

test('timestamps of a wrong clock are corrected to within 10 ms', async () => {
  const { ask, here } = hosts([9, 5], [1, 3]);
  const clock = new HostClock();
  for (let i = 0; i < 3; i++) clock.offsets.push(await measureOffset(ask, here));
  const event = here() - 20n * MS;
  const off = clock.toLocalNs(event + SKEW) - event;
  assert.ok(off < 10n * MS && off > -10n * MS, `off by ${off} ns`);
  assert.ok(clock.errorNs() >= 4n * MS && clock.errorNs() < 4n * MS + MS / 10n, `${clock.errorNs()} ns`);
});

test('the offset of a clock that drifts is interpolated between two measurements', () => {
  const clock = new HostClock();
  clock.offsets.push(
    { atNs: 0n, offsetNs: 0n, errorNs: 0n },
    { atNs: 1000n * MS, offsetNs: 100n * MS, errorNs: 0n },
  );
  assert.equal(clock.toLocalNs(550n * MS), 500n * MS);
});

test('a precise measurement stays valid as long as less precise ones agree with it', () => {
  const clock = new HostClock();
  const ask = (atMs: number, roundTripMs: number, lateMs: number) => {
    const asked = BigInt(atMs) * MS;
    clock.add(asked, asked + SKEW + BigInt(lateMs) * MS, asked + BigInt(roundTripMs) * MS);
  };
  ask(250, 4, 3);
  ask(500, 60, 1);
  ask(1300, 8, 4);
  assert.equal(clock.errorNs(), 2n * MS);
  ask(2600, 2, 1);
  assert.equal(clock.offsets.at(-1)!.errorNs, MS, 'a faster one tells more');
  for (const at of [250n, 500n, 1300n, 2600n]) {
    const off = clock.toLocalNs(at * MS + SKEW) - at * MS;
    assert.ok(off < 2n * MS && off > -2n * MS, `off by ${off} ns`);
  }
});

test('a clock that chrony corrects at full speed is followed, and its movement is part of the error', () => {
  const clock = new HostClock();
  // 83 ms a second, from 0.6 s on, for half a second
  const ahead = (atNs: bigint) => {
    const slewed = atNs - 600n * MS;
    return SKEW + ((slewed < 0n ? 0n : slewed > 500n * MS ? 500n * MS : slewed) * 83n) / 1000n;
  };
  for (let asked = 0n; asked < 2000n * MS; asked += 250n * MS)
    clock.add(asked, asked + MS + ahead(asked + MS), asked + 2n * MS);
  assert.ok(clock.errorNs() > 10n * MS && clock.errorNs() < 25n * MS, `${clock.errorNs()} ns`);
  for (let at = 0n; at < 1750n * MS; at += 10n * MS) {
    const off = clock.toLocalNs(at + ahead(at)) - at;
    assert.ok(off <= clock.errorNs() && -off <= clock.errorNs(), `off by ${off} ns at ${at}`);
  }
});

test('times that a client has recorded on a host that is 2 s ahead are converted, exact to the nanosecond', async (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'client.json');
  const anchor = (ns: bigint) =>
    `{"anchor":{"reading_ns": 5,"unix_ns": ${ns}},"anchor_end":{"unix_ns":${ns + 7n}}}`;
  const started = 1_795_785_659_751_123_456n;
  await writeFile(file, anchor(started + SKEW));
  const clock = new HostClock();
  clock.offsets.push({ atNs: started, offsetNs: SKEW, errorNs: MS });
  await convertDriverTimes(file, clock);
  assert.equal(await readFile(file, 'utf8'), anchor(started));
  const results = (ns: bigint) => `   n 1\n   avg [ms] 4.163800\n\n${ns} 4.163800\n`;
  await writeFile(file, results(started + SKEW));
  await convertDriverTimes(file, clock);
  assert.equal(await readFile(file, 'utf8'), results(started), 'also in a file of the 2022 benchmark');
});

test.for([20, -20])('the precise time follows a step of the system’s clock by %i ms', (stepMs, t) => {
  const steppedMs = Number(preciseUnixNs() / MS) + stepMs;
  const now = vi.spyOn(Date, 'now').mockReturnValue(steppedMs);
  t.onTestFinished(() => now.mockRestore());
  const aheadNs = preciseUnixNs() - BigInt(steppedMs) * MS;
  assert.ok(aheadNs >= 0n && aheadNs <= MS, `${aheadNs} ns`);
});
