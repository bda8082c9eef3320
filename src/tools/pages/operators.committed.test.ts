import { afterAll } from 'vitest';
import { closeCommitted, countRuns, downtimeRange, openCommitted } from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in docs/dqlite.md with the data. Deadlines of programs come from the sources that the page links to.

const PAGE = 'docs/dqlite.md';
afterAll(closeCommitted);

const as = (program: string, scenario: string) =>
  downtimeRange('settings', `scenario = '${scenario}' AND client_settings LIKE '%"policy":"${program}-%'`);
const silent = (where: string) => downtimeRange('silent-loss', where);
const SHORT = "campaign = 'leader-lost-short-timeouts'";
const library = (release: string) => downtimeRange('library', `campaign = 'library-${release}'`, 1);

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !part.startsWith('|')),
  {
    '**LXD**': async () => [await as('lxd', 'killed'), await as('lxd', 'cut-off'), '10 s', '30 s'],
    '**MicroK8s**': async () => {
      const sysctl = "scenario = 'silent-loss-leader-tcp-retries-client' AND campaign LIKE '%k8s%'";
      return [
        await as('kine', 'killed'),
        await silent("scenario = 'cut-off-long'"),
        await silent(sysctl),
        await countRuns('silent-loss', `${sysctl} AND first_write_s < lift_s`),
        await countRuns('silent-loss', sysctl),
      ];
    },
    '**Juju 4**': async () => ['30 s'],
    '**All of them**': async () => [
      await countRuns('leader-lost', "scenario = 'handed-over' AND unknown_writes > 0"),
      await countRuns('leader-lost', "scenario = 'handed-over'"),
      await downtimeRange('shipped/databases', "scenario = 'frozen' AND database = 'dqlite'"),
    ],
    'Downtime adds up': async () => ['1 s'],
    'Own programs': async () => ['10 s'],
    '**Short time-outs**': async () => {
      const [row] = await (await openCommitted('settings')).query<{ set: string; most: number }>(
        `SELECT any_value(client_settings) AS set, max(downtime_s) AS most FROM impact JOIN runs USING (run_id) WHERE ${SHORT}`,
      );
      const { dial_timeout_s, probe_timeout_s, attempt_timeout_s } = JSON.parse(row!.set);
      return [dial_timeout_s, probe_timeout_s, attempt_timeout_s, row!.most.toFixed(1)].map((s) => `${s} s`);
    },
    '**A deadline for each operation**': async () => [await silent("scenario = 'silent-loss-leader-long'")],
    '**A bound for COMMIT**': async () => ['30 s'],
    '**A release of go-dqlite**': async () => [
      await library('bookworm'),
      await library('trixie'),
      await library('sid'),
    ],
    '**One writer at a time**': async () => ['5 s'],
  },
);
