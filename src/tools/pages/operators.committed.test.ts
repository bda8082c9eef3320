import { afterAll } from 'vitest';
import { closeCommitted, countRuns, openCommitted, rangeOf } from '../testing/committed-datasets.js';
import { passagesOf, QUOTED, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in data/OPERATORS.md with the data. Deadlines of programs come from the sources that the page links to.

const PAGE = 'data/OPERATORS.md';
afterAll(closeCommitted);

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !part.startsWith('|') || part.includes('? | ')),
  {
    '**LXD**': QUOTED,
    '**Juju 4**': QUOTED,
    '“Your own program”': QUOTED,
    '**Short timeouts**': async () => {
      const [row] = await (await openCommitted('settings')).query<{ set: string }>(
        "SELECT any_value(client_settings) AS set FROM runs WHERE campaign = 'leader-lost-short-timeouts'",
      );
      const { dial_timeout_s, probe_timeout_s, attempt_timeout_s } = JSON.parse(row!.set);
      return [dial_timeout_s, probe_timeout_s, attempt_timeout_s].map((s) => `${s} s`);
    },
    '**One writer at a time**': QUOTED,
    '**A lower network latency**': QUOTED,
    '**A killed leader**': async () => {
      const here = "scenario = 'killed' AND debian_release = 'trixie'";
      return [
        await countRuns('leader-lost', `${here} AND new_leader_s > 8`),
        await countRuns('leader-lost', here),
        '8 s',
      ];
    },
    '**A frozen leader**': async () => [
      `${await rangeOf('leader-lost', 'until_s', 'recovery', "scenario = 'frozen'")} s`,
    ],
  },
);
