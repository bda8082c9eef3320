import { queryNumber, rangeOf } from '../../../../test/helpers/data/committed-datasets.js';
import type { PageNumbers } from './fill.js';

export const OPERATORS_NUMBERS: PageNumbers = {
  'dial-timeout': () => shortTimeout('dial_timeout_s'),
  'probe-timeout': () => shortTimeout('probe_timeout_s'),
  'attempt-timeout': () => shortTimeout('attempt_timeout_s'),
  'frozen-for': async () => `${await rangeOf('leader-lost', 'until_s', 'recovery', "scenario = 'frozen'")} s`,
};

async function shortTimeout(field: string): Promise<string> {
  const seconds = await queryNumber(
    'settings',
    `SELECT DISTINCT regexp_extract(client_settings, '"${field}":([\\d.]+)', 1) FROM runs WHERE campaign = 'leader-lost-short-timeouts'`,
  );
  return `${seconds} s`;
}
