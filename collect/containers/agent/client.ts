import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Duplex, type Writable } from 'node:stream';
import { execa } from 'execa';
import type { Dial } from '../../model/node.js';
import type { ReadFile } from '../../observe/cgroup.js';
import { preciseUnixNs } from '../../observe/host-clock.js';
import { MAX_SILENCE_MS, parseMessage, type Reading, type Request, type Response } from './protocol.js';

export interface TimedReading {
  readonly read: ReadFile;
  /** `remoteNs` is on the agent's clock, and the other two times are on this machine's. */
  readonly sentNs: bigint;
  readonly remoteNs: bigint;
  readonly receivedNs: bigint;
  readonly ownCpuNs: number | undefined;
}

/** Returns the command that runs the agent. Its code is an argument, so that no file has to reach the machine. */
export async function agentCommand(): Promise<string[]> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'program.js')],
    bundle: true,
    write: false,
    minify: true,
    format: 'esm',
    platform: 'node',
    target: 'node18',
  });
  return ['node', '--input-type=module', '-e', outputFiles.map(({ text }) => text).join('')];
}

/** The collector's end of the connection to an agent (`program.ts`). */
export class Agent {
  readonly ended: Promise<void>;
  private readonly input: Writable;
  private readonly readers = new Map<
    number,
    { resolve(reading: Reading): void; reject(error: Error): void }
  >();
  private readonly connections = new Map<number, Duplex>();
  private batch: { paths: string[]; reading: Promise<TimedReading> } | undefined;
  private failure: Error | undefined;
  private lastId = 0;

  /** @param machineName for errors */
  constructor(machineName: string, command: string, args: readonly string[]) {
    // with `detached`, Ctrl-C reaches only this program, which needs the agent to lift the faults
    const subprocess = execa(command, args, { detached: true, reject: false, buffer: { stdout: false } });
    this.input = subprocess.stdin;
    createInterface({ input: subprocess.stdout }).on('line', (line) => {
      const response = parseMessage<Response>(line);
      if (response) this.receive(response);
    });
    const heartbeat = setInterval(() => this.readFiles([]).catch(() => {}), MAX_SILENCE_MS / 10);
    this.ended = subprocess.then(({ stderr }) => {
      clearInterval(heartbeat);
      const reason = stderr.trim().split('\n').slice(-3).join('; ') || 'its connection was closed';
      this.fail(new Error(`the container that observes ${machineName} has ended: ${reason}`));
    });
  }

  /** Calls that are made together share one request, so a sample of all containers costs one round trip. */
  readFiles(paths: readonly string[]): Promise<TimedReading> {
    if (!this.batch) {
      const allPaths: string[] = [];
      const reading = Promise.resolve().then(() => {
        this.batch = undefined;
        return this.requestReading(allPaths);
      });
      this.batch = { paths: allPaths, reading };
    }
    this.batch.paths.push(...paths);
    return this.batch.reading;
  }

  /** Returns what `parse` makes of the machine's files. It is called again until it asks for no new file. */
  async read<T>(parse: (read: ReadFile) => T): Promise<T> {
    const files = new Map<string, string | undefined>();
    for (;;) {
      const missing: string[] = [];
      const result = parse((path) => {
        if (!files.has(path)) missing.push(path);
        return files.get(path);
      });
      if (missing.length === 0) return result;
      const { read } = await this.readFiles(missing);
      for (const path of missing) files.set(path, read(path));
    }
  }

  async requestReading(paths: readonly string[], wantsOwnCpu = false): Promise<TimedReading> {
    if (this.failure) throw this.failure;
    const id = ++this.lastId;
    const response = new Promise<Reading>((resolve, reject) => this.readers.set(id, { resolve, reject }));
    const sentNs = preciseUnixNs();
    this.send({ type: 'read', id, paths, wantsOwnCpu });
    const { unixNs, files, ownCpuNs } = await response;
    return {
      read: (path) => files[path],
      sentNs,
      remoteNs: BigInt(unixNs),
      receivedNs: preciseUnixNs(),
      ownCpuNs,
    };
  }

  readonly dial: Dial = (host, port) => {
    const id = ++this.lastId;
    const connection = new Duplex({
      allowHalfOpen: false,
      read: () => {},
      write: (bytes: Buffer, _encoding, done) => {
        this.send({ type: 'data', id, base64: bytes.toString('base64') });
        done(this.failure);
      },
      destroy: (error, done) => {
        if (this.connections.delete(id)) this.send({ type: 'close', id });
        done(error);
      },
    });
    this.connections.set(id, connection);
    this.send({ type: 'connect', id, host, port });
    return connection;
  };

  close(): Promise<void> {
    this.input.end();
    return this.ended;
  }

  /** What is sent at the same moment goes out in one piece. */
  private send(request: Request): void {
    if (!this.input.writable) return;
    this.input.cork();
    this.input.write(`${JSON.stringify(request)}\n`);
    process.nextTick(() => this.input.uncork());
  }

  private receive(response: Response): void {
    const connection = this.connections.get(response.id);
    if (response.type === 'reading') {
      this.readers.get(response.id)?.resolve(response);
      this.readers.delete(response.id);
    } else if (response.type === 'data') {
      connection?.push(response.base64, 'base64');
    } else {
      this.connections.delete(response.id);
      if (response.error) connection?.destroy(new Error(response.error));
      else connection?.push(null);
    }
  }

  private fail(error: Error): void {
    this.failure = error;
    for (const { reject } of this.readers.values()) reject(error);
    for (const connection of this.connections.values()) connection.destroy(error);
  }
}
