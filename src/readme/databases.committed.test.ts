import { after } from 'node:test';
import { closeCommitted, recoveryRange } from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in data/DATABASES.md with the data. Settings of clients come from the sources that the page links to.

const PAGE = 'data/DATABASES.md';
after(closeCommitted);

const killed = (database: string, timeouts: 'default' | 'short', digits = 0) =>
  recoveryRange(
    'shipped/databases',
    'new_leader_s',
    `scenario = 'killed' AND database = '${database}' AND node_settings LIKE '%"${timeouts}"%'`,
    digits,
  );

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !/^(\||<img)/.test(part)),
  {
    '**dqlite** has': async () => [
      await killed('dqlite', 'default'),
      '15 s',
      '5 ms',
      await killed('dqlite', 'short', 1),
    ],
    '**etcd** has': async () => [
      await killed('etcd', 'default'),
      await recoveryRange('shipped/databases', 'back_s', "scenario = 'frozen' AND database = 'etcd'"),
      '10 s',
    ],
    '**PostgreSQL** with': async () => ['30 s', '20 s'],
    '**Defaults**': async () => ['10 ms'],
    '**The client that': async () => ['10 s'],
  },
);
