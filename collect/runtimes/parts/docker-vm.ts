import { existsSync } from 'node:fs';
import { cpus, release } from 'node:os';
import type { EngineInfo } from '../../containers/machine.js';
import { RemoteMachine } from '../../containers/remote-machine.js';
import type { Engine } from '../../docker/api.js';
import type { MachineFacts } from '../../model/runtime.js';

/** The virtual machine in which the local engine may run, as with Docker Desktop or Colima. */
export class DockerVm {
  private connection: Promise<RemoteMachine | undefined> | undefined;
  private readonly cpuCount: number | undefined;

  /** @param provideImage builds the agent's image, and returns its name */
  constructor(
    private readonly engine: Engine,
    private readonly campaign: string,
    private readonly provideImage: () => Promise<string>,
  ) {
    this.cpuCount = engine.cpus?.split(',').length;
  }

  /** Returns undefined if the engine runs directly on this machine. */
  connect(): Promise<RemoteMachine | undefined> {
    this.connection ??= this.open();
    return this.connection;
  }

  async facts(): Promise<MachineFacts[]> {
    const vm = await this.connect();
    if (!vm) return [];
    const facts = await vm.facts(vm.info.Name, 'docker-vm');
    // it runs on this machine's processor
    facts.columns.host_cpu_model ??= cpus()[0]?.model.trim() ?? null;
    return [facts];
  }

  async close(): Promise<void> {
    const vm = await this.connection?.catch(() => undefined);
    this.connection = undefined;
    await vm?.close();
  }

  private async open(): Promise<RemoteMachine | undefined> {
    const { engine, campaign, cpuCount } = this;
    if (!runsInVm(await engine.call<EngineInfo>('GET', '/info'))) return undefined;
    const image = await this.provideImage();
    return RemoteMachine.connect(engine, { name: 'Docker’s virtual machine', campaign, image, cpuCount });
  }
}

/** @param ownKernel the release of the collector's Linux kernel; null on another system */
export function runsInVm(
  { OperatingSystem, KernelVersion }: Pick<EngineInfo, 'OperatingSystem' | 'KernelVersion'>,
  ownKernel: string | null = existsSync('/proc/stat') ? release() : null,
): boolean {
  // under WSL 2, Docker Desktop has the same kernel, but its own processes and network
  return KernelVersion !== ownKernel || OperatingSystem.includes('Docker Desktop');
}
