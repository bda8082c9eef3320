export const EVENTS = [
  'workload_started',
  'workload_ended',
  'fault_planned',
  'fault_injected',
  'inject_returned',
  'fault_confirmed',
  'fault_lifted',
  'recovered',
  'leader_changed',
  'node_exited',
  'node_started',
  'rescued',
  'count_taken',
  'clock_measured',
] as const;
export type EventName = (typeof EVENTS)[number];

/** Detecting the leader takes up to this long. So a leader first seen this soon after the workload began counts as the initial leader. */
export const LEADER_DETECTION_MS = 400;

/** The details of `leader_changed` without a node. A silent leader does not answer in time, but the other nodes still name it. */
export const SILENT_LEADER = 'silent';
export const NO_LEADER = 'no leader';
