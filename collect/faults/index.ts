import type { FaultKind } from '../../src/vocabulary/faults.js';
import allKilled from './all-killed.js';
import close from './close.js';
import cpuContention from './cpu-contention.js';
import cpuContentionHost from './cpu-contention-host.js';
import cpuContentionPinned from './cpu-contention-pinned.js';
import cpuLimit from './cpu-limit.js';
import crash from './crash.js';
import crashServer from './crash-server.js';
import diskDelay from './disk-delay.js';
import diskFull from './disk-full.js';
import diskReadOnly from './disk-read-only.js';
import diskSlow from './disk-slow.js';
import diskThrottle from './disk-throttle.js';
import join from './join.js';
import memoryLimit from './memory-limit.js';
import networkCut from './network-cut.js';
import networkCutIn from './network-cut-in.js';
import networkCutLink from './network-cut-link.js';
import networkCutLinkOut from './network-cut-link-out.js';
import networkCutOut from './network-cut-out.js';
import networkCutPeers from './network-cut-peers.js';
import networkDelay from './network-delay.js';
import networkDelayLink from './network-delay-link.js';
import networkJitter from './network-jitter.js';
import networkLoss from './network-loss.js';
import networkLossLink from './network-loss-link.js';
import networkRate from './network-rate.js';
import own from './own.js';
import partitionChained from './partition-chained.js';
import partitionConstrained from './partition-constrained.js';
import partitionQuorumLoss from './partition-quorum-loss.js';
import type { Fault } from './parts/fault.js';
import pause from './pause.js';
import powerCut from './power-cut.js';
import remove from './remove.js';
import replace from './replace.js';
import rollingRestart from './rolling-restart.js';
import shutdown from './shutdown.js';
import stop from './stop.js';
import transfer from './transfer.js';
import upgrade from './upgrade.js';

/** How each kind of fault is injected, measured and lifted. */
export const MECHANICS: Readonly<Record<FaultKind, Fault>> = {
  'all-killed': allKilled,
  close,
  'cpu-contention': cpuContention,
  'cpu-contention-host': cpuContentionHost,
  'cpu-contention-pinned': cpuContentionPinned,
  'cpu-limit': cpuLimit,
  crash,
  'crash-server': crashServer,
  'disk-delay': diskDelay,
  'disk-full': diskFull,
  'disk-read-only': diskReadOnly,
  'disk-slow': diskSlow,
  'disk-throttle': diskThrottle,
  join,
  'memory-limit': memoryLimit,
  'network-cut': networkCut,
  'network-cut-in': networkCutIn,
  'network-cut-link': networkCutLink,
  'network-cut-link-out': networkCutLinkOut,
  'network-cut-out': networkCutOut,
  'network-cut-peers': networkCutPeers,
  'network-delay': networkDelay,
  'network-delay-link': networkDelayLink,
  'network-jitter': networkJitter,
  'network-loss': networkLoss,
  'network-loss-link': networkLossLink,
  'network-rate': networkRate,
  'partition-chained': partitionChained,
  'partition-constrained': partitionConstrained,
  'partition-quorum-loss': partitionQuorumLoss,
  own,
  pause,
  'power-cut': powerCut,
  remove,
  replace,
  'rolling-restart': rollingRestart,
  shutdown,
  stop,
  transfer,
  upgrade,
};
