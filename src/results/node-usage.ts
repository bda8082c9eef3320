import { amount, count, result } from './core/result.js';

export const nodeUsage = result({
  name: 'node_usage',
  version: 1,
  row: 'a node of a run',
  key: ['node'],
  from: 'samples',
  columns: [
    { name: 'node', type: 'VARCHAR', about: 'The node' },
    amount('cores?', 'cores', 'CPU time used, divided by the time from the first sample to the last'),
    { ...count('most_memory_bytes?', 'Largest memory in use in a sample'), unit: 'bytes' },
    { ...count('major_faults?', 'Page faults that had to read from disk'), unit: 'faults' },
  ],
  // a restart sets the counters of a node back to 0, so if a counter has dropped, its whole value is the increase
  perRun: `
    WITH deltas AS (
      SELECT run_id, node, time_ns, memory_bytes,
        cpu_ns - if(cpu_ns >= lag(cpu_ns) OVER w, lag(cpu_ns) OVER w, 0) AS cpu_delta,
        major_faults - if(major_faults >= lag(major_faults) OVER w, lag(major_faults) OVER w, 0) AS faults_delta,
        row_number() OVER w AS sample_no
      FROM samples WINDOW w AS (PARTITION BY run_id, node ORDER BY time_ns)
    )
    SELECT run_id, node,
      if(max(time_ns) > min(time_ns), sum(cpu_delta) FILTER (sample_no > 1)::DOUBLE / (max(time_ns) - min(time_ns)), NULL) AS cores,
      max(memory_bytes) AS most_memory_bytes, sum(faults_delta) FILTER (sample_no > 1)::BIGINT AS major_faults
    FROM deltas GROUP BY run_id, node`,
});
