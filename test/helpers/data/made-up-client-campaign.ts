import type { MadeUpLoad } from './made-up-client.js';

const pause = { fault: 'pause', target_role: 'leader' } as const;
const crash = { fault: 'crash', target_role: 'leader' } as const;
const diskFull = { fault: 'disk-full', target_role: 'leader' } as const;
const follower = { target_role: 'follower' } as const;
const delay = { ...follower, fault: 'network-delay', severity_unit: 'ms', lift_at_s: 11 };
const outage = { fromS: 5, toS: 9 };
const none = { fromS: 5, toS: 5 }; // an empty outage: the fault is injected, but clients get their answers

/** The scenarios of the campaign, by default with three trials. */
const SCENARIOS: Record<string, MadeUpLoad & { trials?: number; writeMsByTrial?: readonly number[] }> = {
  baseline: { finalReads: 5 },
  'baseline-closed': { arrivals: 'closed' },
  'pause-leader': { outage, unknown: 2, run: { ...pause, lift_at_s: 11 } },
  'pause-leader-closed': { outage, arrivals: 'closed', run: { ...pause, lift_at_s: 11 } },
  // the outage lasts until the lift
  'pause-leader-long': { trials: 2, outage, run: { ...pause, lift_at_s: 9 } },
  // one read from the new leader misses an acknowledged write. `stale` is the number of an operation: 1050 is due at 10.5 s
  'crash-leader': { outage: { fromS: 5, toS: 10 }, unknown: 1, stale: 1050, run: crash },
  'disk-throttle-follower': {
    outage: none,
    writeMs: 12,
    run: { ...follower, fault: 'disk-throttle', severity: 100_000, severity_unit: 'bytes_per_s' },
  },
  'network-delay-follower': { outage: none, run: { ...delay, severity: 10 }, writeMsByTrial: [5, 5.01, 5] },
  'network-delay-follower-far': {
    outage: none,
    run: { ...delay, severity: 100 },
    writeMsByTrial: [6.1, 6.4, 6.25],
  },
  // `unknown` is the number of writes without an answer. 1000 is enough for all writes during the outage
  'quorum-lost': { trials: 2, outage, unknown: 1000, run: { ...diskFull, lift_at_s: 9 } },
};

/** The length of the outage in s. The keys are the role, then the network delay in ms, then the length of the fault in s. */
const SWEEP_OUTAGE_S = {
  leader: { 1: { 10: 0 }, 5: { 4: 0, 10: 0 }, 50: { 4: 2, 10: 4 }, 500: { 4: 3, 10: 9 } },
  follower: { 5: { 4: 0, 10: 0 }, 50: { 4: 0, 10: 0 }, 500: { 4: 0, 10: 2 } },
};
const SWEEP_AT_S = 4;

/** How long a write takes, in ms, by the load in % of the capacity (the most requests per second that the cluster can answer). */
const WRITE_MS_BY_LOAD = { 20: 5, 40: 6, 60: 7, 80: 20, 120: 1500 };
const CAPACITY_PER_S = 50;

/** Returns the loads of a made-up campaign that used the client, by the names of their runs. Blocks start half an hour apart. */
export function clientCampaign(): Record<string, MadeUpLoad> {
  const loads: Record<string, MadeUpLoad> = {};
  const addTrials = (name: string, trials: number, load: MadeUpLoad, writeMsByTrial?: readonly number[]) => {
    for (let trial = 1; trial <= trials; trial++) {
      const slot = (Object.keys(loads).length + 1) % 100;
      const started = new Date(Date.UTC(2023, 10, 14) + (trial * 1800 + slot * 15) * 1000);
      const run = { ...load.run, trial, block: trial, started_at: started.toISOString() };
      loads[`${name}-t${trial}`] = { ...load, run, writeMs: writeMsByTrial?.[trial - 1] ?? load.writeMs };
    }
  };
  for (const [scenario, { trials = 3, writeMsByTrial, ...load }] of Object.entries(SCENARIOS))
    addTrials(scenario, trials, { ...load, run: { ...load.run, scenario } }, writeMsByTrial);
  for (const [target_role, severities] of Object.entries(SWEEP_OUTAGE_S))
    for (const [delayMs, outages] of Object.entries(severities))
      for (const [faultS, outageS] of Object.entries(outages))
        addTrials(`sweep-network-delay-${target_role}-${delayMs}ms-${faultS}s`, 2, {
          durationS: 16,
          perS: 40,
          outage: { fromS: SWEEP_AT_S, toS: SWEEP_AT_S + outageS },
          run: {
            scenario: 'sweep-network-delay',
            fault: 'network-delay',
            fault_confirmed: delayMs !== '1',
            target_role: target_role as 'leader',
            severity: Number(delayMs),
            severity_unit: 'ms',
            lift_at_s: SWEEP_AT_S + Number(faultS),
          },
        });
  for (const [percent, writeMs] of Object.entries(WRITE_MS_BY_LOAD)) {
    const client_settings = JSON.stringify({ arrivals: 'open', rate: `${percent}%`, policy: 'one-writer' });
    const run = { scenario: 'capacity', capacity_per_s: CAPACITY_PER_S, client_settings };
    const perS = (Number(percent) * CAPACITY_PER_S) / 100;
    addTrials(`capacity-${percent}pct`, 3, { durationS: 10, perS, writeMs, run });
  }
  return loads;
}
