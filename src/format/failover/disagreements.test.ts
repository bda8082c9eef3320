import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { withDataset } from '../../open/dataset.js';
import type { SystemRuns } from '../../results/derived/system-runs.js';
import { disagreementNotes } from './disagreements.js';

/** Writes the keys a and b. Each final read is a key and what it found. */
function fileOf(finalReads: string[]): string {
  const reads = finalReads.map((read, i) => `${30 + i},2,ok,read,${read},true`);
  const writes = ['0,4,ok,write,a,1,', '1,4,ok,write,b,2,'];
  return ['sent_s,latency_ms,outcome,kind,key,value,final', ...writes, ...reads, ''].join('\n');
}

test('final reads that disagree are told, with what the last of them found', async (context) => {
  const out = await ingestLogs(context, {
    'agree.csv': fileOf(['a,1', 'a,1', 'b,']),
    'late.csv': fileOf(['a,', 'b,', 'a,1', 'b,2']),
    'lacks.csv': fileOf(['a,1', 'b,2', 'a,']),
  });
  const system = { runs: ['agree', 'late', 'lacks'].map((run_id) => ({ run_id })) } as unknown as SystemRuns;
  const [late = '', lacks = '', ...others] = await withDataset(out, (data) =>
    disagreementNotes(data, system),
  );
  assert.match(late, /^In late, .* on 2 writes\. A replica was late/);
  assert.match(lacks, /^In lacks, .* on 1 write\. A replica still lacked 1/);
  assert.deepEqual(others, []);
});
