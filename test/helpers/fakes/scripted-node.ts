import type { NetworkShell, TraceShell } from '../../../collect/model/cluster.js';
import type { Node, NodeUsage } from '../../../collect/model/node.js';
import type { Clock } from '../../../collect/observe/clock.js';
import { scriptedVolume } from './scripted-volume.js';

const BYTES_PER_S = 1_000_000;

/** A round trip that is longer than any delay in the tests. */
const SLOW_PING_MS = 1000;

/** Patterns for the shell commands that inject and lift network faults. */
export const NET_COMMANDS = {
  cut: /iptables -w -I/,
  begin: /iptables -w (-t mangle )?-I|qdisc add/,
  end: /iptables -w (-t mangle )?-D|qdisc del/,
};

/** A simulated node. Its resource usage grows with the time of a clock. */
export class ScriptedNode implements Node {
  running = true;
  exitCode: number | null = null;
  killedForMemory = false;
  endedAtMs: number | undefined;
  /** Whether faults have an effect on this node. */
  effective = true;
  frozen = false;
  isVoter = true;
  startedAt: number;
  cpuLimit: number | null = null;
  memoryLimit: number | null = null;
  diskLimit: number | null = null;
  network: 'free' | 'limited' | 'cut' = 'free';
  isTraced = false;
  /** The process of PostgreSQL, which is replaced as soon as it is killed. */
  private serverPid = 20;
  /** The comment that the latest fault put on its firewall rules. */
  private ruleComment = '';
  readonly volume = scriptedVolume(this);
  private used = { cpu: 0, throttled: 0, memoryLimitHits: 0, written: 0, packets: 0 };
  private cpuNsBeforeRestart = 0;
  private accruedUntilMs: number;

  constructor(
    readonly name: string,
    readonly address: { host: string; port: number },
    private readonly clock: Clock,
  ) {
    this.accruedUntilMs = clock.elapsedMs();
    this.startedAt = this.accruedUntilMs;
  }

  get isResponsive(): boolean {
    return this.running && !(this.effective && (this.frozen || this.network === 'cut'));
  }

  /** Changes a property from now on. The usage until now is counted with the old value. */
  set<K extends keyof this>(property: K, value: this[K]): void {
    this.accrueUsage();
    this[property] = value;
  }

  exit(code: number, killedForMemory: boolean): void {
    this.accrueUsage();
    Object.assign(this, { running: false, exitCode: code, killedForMemory, endedAtMs: this.clock.nowMs() });
  }

  restart(): void {
    this.cpuNsBeforeRestart += this.used.cpu;
    this.used = { cpu: 0, throttled: 0, memoryLimitHits: 0, written: 0, packets: 0 };
    this.accruedUntilMs = this.clock.elapsedMs();
    this.startedAt = this.accruedUntilMs;
    Object.assign(this, { cpuLimit: null, memoryLimit: null }); // limits end with the control group
    Object.assign(this, {
      running: true,
      frozen: false,
      exitCode: null,
      killedForMemory: false,
      endedAtMs: undefined,
    });
  }

  /** Returns the node's CPU time in ns. A restart does not reset this time. */
  totalCpuNs(): number {
    this.accrueUsage();
    return this.cpuNsBeforeRestart + this.used.cpu;
  }

  usage(): NodeUsage {
    this.accrueUsage();
    const { cpu, throttled, memoryLimitHits, written } = this.used;
    return {
      time_ns: BigInt(this.clock.nowMs()) * 1_000_000n,
      node: this.name,
      cpu_ns: BigInt(Math.round(cpu)),
      cpu_throttled_ns: BigInt(Math.round(throttled)),
      memory_bytes: 2 ** 25,
      memory_limit_bytes: this.memoryLimit,
      major_faults: 0,
      memory_limit_hits: Math.floor(memoryLimitHits),
      oom_kills: this.killedForMemory ? 1 : 0,
      read_bytes: 0,
      written_bytes: Math.round(written),
      received_bytes: 0,
      sent_bytes: 0,
    };
  }

  networkShell(onCommand: (command: string) => void): NetworkShell {
    return {
      run: async (command) => {
        if (NET_COMMANDS.begin.test(command))
          this.set('network', NET_COMMANDS.cut.test(command) ? 'cut' : 'limited');
        if (NET_COMMANDS.end.test(command)) this.set('network', 'free');
        this.ruleComment = / --comment (\S+)/.exec(command)?.[1] ?? this.ruleComment;
        if (NET_COMMANDS.begin.test(command) || NET_COMMANDS.end.test(command)) this.used.packets = 0;
        onCommand(command);
        return this.networkOutput(command);
      },
      close: async () => {},
    };
  }

  traceShell(onCommand: (command: string) => void): TraceShell {
    const processStartedAt = this.startedAt;
    return {
      folder: '/trace',
      pid: async () => {
        if (this.startedAt !== processStartedAt) throw new Error('the shell has ended with the process');
        return 7;
      },
      close: async () => {},
      run: async (command) => {
        onCommand(command);
        if (command.includes('-x postgres')) {
          const pid = this.serverPid;
          if (command.startsWith('pkill') && this.effective) this.serverPid++;
          return `${pid}\n`;
        }
        if (command.startsWith('strace')) this.isTraced = true;
        if (command.startsWith('pkill')) this.isTraced = false;
        if (command.startsWith('grep')) return `TracerPid:\t${this.isTraced ? 9 : 0}\n`;
        if (command.startsWith('tail')) return this.straceOutput();
        return command.startsWith('ls') ? '7\n8\n' : '';
      },
    };
  }

  /** Returns the output of strace for one write. The write takes 1 s, or 0.5 ms if faults have no effect. */
  private straceOutput(): string {
    const endS = this.effective ? 100 + SLOW_PING_MS / 1000 : 100.0005;
    return `8 100.000000 io_submit(0x7, 1, [{}]) = 1\n8 100.000300 io_getevents(0x7) = 1\n8 ${endS.toFixed(6)} write(5) = 8\n`;
  }

  /** Returns what ping, `iptables -L -v -x` and `tc -s` would print. */
  private networkOutput(command: string): string {
    this.accrueUsage();
    const packets = Math.floor(this.used.packets);
    const isDisturbed = this.network !== 'free' && this.effective;
    if (command.startsWith('ping')) {
      const times = isDisturbed ? [1, 2, 3].map((factor) => factor * SLOW_PING_MS) : [0.2, 0.2, 0.2];
      return times.map((ms) => `64 bytes from 127.0.0.1: icmp_seq=1 ttl=64 time=${ms} ms\n`).join('');
    }
    const probedHosts = /^for host in (.*?);/.exec(command)?.[1];
    if (probedHosts) return isDisturbed ? '' : 'reached\n'.repeat(probedHosts.split(' ').length);
    if (command.startsWith('iptables')) {
      const rule = `${packets.toString().padStart(8)} ${packets * 60} DROP       all  --  *      *       0.0.0.0/0  /* ${this.ruleComment} */\n`;
      return `Chain INPUT (policy ACCEPT 9 packets, 99 bytes)\n${this.network === 'cut' ? rule : ''}`;
    }
    if (this.network === 'free')
      return 'qdisc noqueue 0: root refcnt 2\n Sent 0 bytes 0 pkt (dropped 0, overlimits 0)\n';
    const qdiscs = 'qdisc tbf 1: root\nqdisc netem 2: root\n';
    return `${qdiscs} Sent ${packets * 60} bytes ${packets} pkt (dropped ${packets}, overlimits ${packets} requeues 0)\n`;
  }

  private accrueUsage(): void {
    const now = this.clock.elapsedMs();
    const ms = now - this.accruedUntilMs;
    this.accruedUntilMs = now;
    const { used, effective } = this;
    if (!this.running || (this.frozen && effective)) return;
    used.cpu += ms * 3e5;
    used.written +=
      (ms / 1000) * (effective ? Math.min(BYTES_PER_S, this.diskLimit ?? BYTES_PER_S) : BYTES_PER_S);
    if (!effective) return;
    if (this.cpuLimit !== null) used.throttled += ms * 5e5;
    if (this.memoryLimit !== null) used.memoryLimitHits += ms / 10;
    if (this.network !== 'free') used.packets += ms / 10;
  }
}
