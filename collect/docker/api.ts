import { type IncomingMessage, request } from 'node:http';
import { buffer, text } from 'node:stream/consumers';
import { execa } from 'execa';
import { UserError } from '../../src/common/errors.js';

/** The time-out is long, because the machine may be busy. It does not apply to calls that wait for a container to exit. */
const RESPONSE_TIMEOUT_MS = 60_000;

/** This code works with Docker's API from 1.41 (the version of Docker 20.10) to 1.44 (the oldest version that Docker 29 accepts). */
const API_MINOR_VERSIONS = { first: 41, last: 44 };

/** Calls a Docker engine's API directly over its socket, because the command `docker` would take 50 ms to start each time. */
export class Engine {
  /** The CPUs of every container that is created for it. A limit from the start lets programs size their thread pools by it. */
  cpus?: string | undefined;
  private socket: Promise<string> | undefined;
  private version: Promise<string> | undefined;

  /**
   * @param findSocketPath is called once, before the first request
   * @param host the name of the host that has the engine, if that is not this machine
   * @param cliOptions make the command `docker` use this engine. Without any, it follows the user's context
   */
  constructor(
    private readonly findSocketPath: () => Promise<string>,
    private readonly host?: string,
    readonly cliOptions: readonly string[] = [],
  ) {}

  async call<T = unknown>(method: string, path: string, body?: unknown): Promise<T> {
    const payload = body === undefined ? undefined : Buffer.from(JSON.stringify(body));
    const bytes = await this.bytes(method, path, payload);
    return (bytes.length > 0 ? JSON.parse(bytes.toString()) : undefined) as T;
  }

  /** Like {@link call}, for content that is not JSON. */
  async bytes(method: string, path: string, payload?: Buffer): Promise<Buffer> {
    return buffer(await this.stream(method, path, payload));
  }

  /** Like {@link bytes}, for responses that are too large for memory. */
  async stream(method: string, path: string, payload?: Buffer): Promise<IncomingMessage> {
    this.version ??= this.chooseVersion().catch((error) => {
      this.version = undefined; // try again with the next call
      throw error;
    });
    return this.send(method, path, `/v${await this.version}`, payload);
  }

  /** Chooses the oldest version that both the engine and this code support. */
  private async chooseVersion(): Promise<string> {
    const { MinAPIVersion, ApiVersion } = JSON.parse(await text(await this.send('GET', '/version')));
    const [min, max] = [MinAPIVersion, ApiVersion].map((version: string) => Number(version.split('.')[1]));
    const version = Math.max(min!, API_MINOR_VERSIONS.first);
    if (version <= Math.min(max!, API_MINOR_VERSIONS.last)) return `1.${version}`;
    throw new UserError(
      `${this.describe(await this.socket!)} supports the API versions ${MinAPIVersion} to ${ApiVersion}, expected one of 1.${API_MINOR_VERSIONS.first} to 1.${API_MINOR_VERSIONS.last}: use another release of Docker, or --runtime process`,
    );
  }

  private async send(method: string, path: string, version = '', payload?: Buffer): Promise<IncomingMessage> {
    this.socket ??= this.findSocketPath();
    const socketPath = await this.socket;
    return new Promise((resolve, reject) => {
      const type = method === 'PUT' ? 'application/x-tar' : 'application/json'; // only archives are PUT
      const headers = payload ? { 'content-type': type } : {};
      const call = request({ socketPath, method, path: `${version}${path}`, headers }, (response) => {
        const status = response.statusCode ?? 500;
        if (status < 400) return resolve(response);
        const apiError = (bytes: Buffer) => new Error(`docker ${method} ${path}: ${errorText(bytes)}`);
        buffer(response).then((bytes) => reject(Object.assign(apiError(bytes), { status })), reject);
      });
      call.on('error', (error: NodeJS.ErrnoException) => reject(this.explain(socketPath, error)));
      const timeoutMessage = `${this.describe(socketPath)} has not answered ${method} ${path} within ${RESPONSE_TIMEOUT_MS / 1000} s: restart it`;
      if (!isContainerWait(path))
        call.setTimeout(RESPONSE_TIMEOUT_MS, () => call.destroy(new UserError(timeoutMessage)));
      call.end(payload);
    });
  }

  private describe(socket: string): string {
    return this.host ? `the Docker engine of host ${this.host}` : `the Docker engine at ${socket}`;
  }

  private explain(socket: string, error: NodeJS.ErrnoException): Error {
    if (!['ENOENT', 'ECONNREFUSED', 'EACCES', 'EPIPE', 'ECONNRESET'].includes(error.code ?? '')) return error;
    const localAdvice =
      error.code === 'EACCES' ? 'join the docker group or run as root' : 'start it, or run: npm run setup';
    const advice = this.host ? 'start the engine there, and check that ssh can reach the host' : localAdvice;
    const message = `${this.describe(socket)} does not answer (${error.code}): ${advice}`;
    return new UserError(message, { cause: error });
  }
}

/** Whether a call waits for a container to exit, which can take arbitrarily long. */
export function isContainerWait(path: string): boolean {
  return /\/wait(\?|$)/.test(path);
}

export function localEngine(cpus?: string): Engine {
  const engine = new Engine(findSocket);
  engine.cpus = cpus;
  return engine;
}

function errorText(bytes: Buffer): string {
  try {
    return JSON.parse(bytes.toString()).message;
  } catch {
    return bytes.toString();
  }
}

async function findSocket(): Promise<string> {
  const args = ['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}'];
  const hostOfContext = async () => (await execa('docker', args, { reject: false })).stdout?.trim();
  const host = process.env['DOCKER_HOST'] || (await hostOfContext()) || 'unix:///var/run/docker.sock';
  if (host.startsWith('unix://')) return host.slice('unix://'.length);
  throw new UserError(
    `the Docker engine is at ${host}, but faults need an engine on this machine (unix://…): unset DOCKER_HOST, or choose a local engine (docker context use). For nodes on other machines, then add --hosts FILE`,
  );
}
