import { dirname } from 'node:path';
import { DEFAULT_CPU_PERIOD_MS } from '../../src/vocabulary/cpu-period.js';
import { quoted } from '../docker/network-shell.js';
import type { CgroupFolders, ReadFile } from '../observe/cgroup.js';

const PERIOD_US = 1000 * DEFAULT_CPU_PERIOD_MS;
/** Each try to lower a limit on memory makes the kernel free some more. */
const TRIES = 10;
const REFUSED = 'refused';

/** A file of a control group, its value during a fault, and its value without any limit. */
type Setting = readonly [path: string, value: string | number, unlimited: string | number];

/**
 * Freezes and limits control groups. In methods such as `limitCpu`, null gives a group back the limit that it had before, and the
 * result is then whether another program had removed the limit.
 */
export class Cgroups {
  private readonly formerValues = new Map<string, string>();
  private readonly limits = new Map<string, string>();

  /** @param run runs a script in a subshell of root on the machine of the groups, and returns its output */
  constructor(
    private readonly run: (script: string) => Promise<string>,
    private readonly version: 1 | 2,
  ) {}

  async freeze(group: CgroupFolders, frozen: boolean): Promise<void> {
    const folder = group('freezer');
    await this.write(
      this.version === 2
        ? [[`${folder}/cgroup.freeze`, frozen ? 1 : 0]]
        : [[`${folder}/freezer.state`, frozen ? 'FROZEN' : 'THAWED']],
    );
  }

  /** False while the kernel is still freezing the group. */
  isFrozen(group: CgroupFolders, read: ReadFile): boolean {
    const file = this.version === 2 ? 'cgroup.events' : 'freezer.state';
    return /^(frozen 1|FROZEN)$/m.test(read(`${group('freezer')}/${file}`) ?? '');
  }

  async pin(group: CgroupFolders, cpu: number | string | null, cpuCount: number): Promise<void> {
    await this.limit(cpu !== null, [[`${group('cpuset')}/cpuset.cpus`, cpu ?? 0, `0-${cpuCount - 1}`]]);
  }

  async limitCpu(
    group: CgroupFolders,
    cpus: number | null,
    periodMs = DEFAULT_CPU_PERIOD_MS,
  ): Promise<boolean> {
    const periodUs = 1000 * periodMs;
    const folder = group('cpu');
    const quota = Math.round((cpus ?? 0) * periodUs);
    const settings: Setting[] =
      this.version === 2
        ? [[`${folder}/cpu.max`, `${quota} ${periodUs}`, `max ${PERIOD_US}`]]
        : [
            [`${folder}/cpu.cfs_period_us`, periodUs, PERIOD_US],
            [`${folder}/cpu.cfs_quota_us`, quota, -1],
          ];
    // a group that was never limited, such as that of a replaced container, keeps its budget
    if (cpus === null && !settings.some(([path]) => this.limits.has(path))) return false;
    return this.limit(cpus !== null, settings);
  }

  /** Limits memory to `bytes`, and memory and swap together to five times as much. */
  async limitMemory(group: CgroupFolders, bytes: number | null): Promise<boolean> {
    const folder = group('memory');
    const memory = bytes ?? 0;
    const settings: Setting[] =
      this.version === 2
        ? [
            [`${folder}/memory.max`, memory, 'max'],
            [`${folder}/memory.swap.max`, memory * 4, 'max'],
          ]
        : [
            [`${folder}/memory.limit_in_bytes`, memory, -1],
            [`${folder}/memory.memsw.limit_in_bytes`, memory * 5, -1],
          ];
    return this.limit(bytes !== null, settings).catch((cause: Error) => {
      if (bytes === null || !(cause instanceof Refusal)) throw cause;
      throw new Error(
        `the kernel refused a memory limit of ${bytes} bytes, because the node uses more, and there is too little swap. To add some: npm run setup -- --swap 2048`,
        { cause },
      );
    });
  }

  /** Limits how fast a group reads and writes one disk, which is given as major:minor. Null removes any limit. */
  async limitDisk(group: CgroupFolders, disk: string, bytesPerS: number | null): Promise<void> {
    const folder = group('blkio');
    const rate = bytesPerS ?? 'max';
    await this.write(
      this.version === 2
        ? [[`${folder}/io.max`, `${disk} rbps=${rate} wbps=${rate}`]]
        : ['read', 'write'].map((way) => [
            `${folder}/blkio.throttle.${way}_bps_device`,
            `${disk} ${bytesPerS ?? 0}`,
          ]),
    );
  }

  private async limit(isLimited: boolean, settings: readonly Setting[]): Promise<boolean> {
    if (!isLimited) return this.lift(settings);
    const values = await this.write(settings.map(([path, value]) => [path, value]));
    for (const [i, [path, value]] of settings.entries()) {
      if (!this.formerValues.has(path)) this.formerValues.set(path, values[i] ?? '');
      this.limits.set(path, String(value));
    }
    return false;
  }

  private async lift(settings: readonly Setting[]): Promise<boolean> {
    const { formerValues, limits } = this;
    const values = await this.write(
      settings.map(([path, , unlimited]) => [path, formerValues.get(path) || unlimited]),
    );
    const wasRemoved = settings.some(([path], i) => {
      const [value, limit] = [values[i], limits.get(path)];
      if (!value || limit === undefined || value === limit) return false;
      // the kernel may round a limit down to whole pages. A former quota can be lower than the limit's, if its period is shorter
      return amountOf(value) > amountOf(limit) || value === formerValues.get(path);
    });
    for (const [path] of settings) {
      formerValues.delete(path);
      limits.delete(path);
    }
    return wasRemoved;
  }

  /**
   * Writes files of one group, and returns the first line that each had before. Only the first file must exist: not every kernel can limit
   * swap. The tries also find the order that cgroup v1 demands. A group that is gone needs nothing, because its limits ended with it.
   */
  private async write(
    files: readonly (readonly [path: string, value: string | number])[],
  ): Promise<string[]> {
    const [[firstPath] = ['']] = files;
    const reads = files.map(([path]) => `was=; read -r was <${quoted(path)}; echo "$was"`);
    const writes = files.map(([path, value], i) => {
      const isOptional = i > 0 ? `[ ! -e ${quoted(path)} ] || ` : '';
      return `${isOptional}echo ${quoted(value)} >${quoted(path)} || failed=1`;
    });
    const output = await this.run(`exec 2>/dev/null; ${reads.join('; ')}
      for try in ${'x '.repeat(TRIES)}; do failed=; ${writes.join('; ')}; [ "$failed" ] || exit 0; done
      sleep 0.1; [ ! -d ${quoted(dirname(firstPath))} ] || echo ${REFUSED}`);
    if (output.trimEnd().endsWith(REFUSED))
      throw new Refusal(
        `the kernel refused to set ${files.map(([path, value]) => `${path} to ${value}`).join(', and ')}`,
      );
    return output.split('\n');
  }
}

class Refusal extends Error {}

function amountOf(value: string): number {
  const [amount] = value.split(' ');
  return amount === 'max' || amount === '-1' ? Infinity : Number(amount);
}
