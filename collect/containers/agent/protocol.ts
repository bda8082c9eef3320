// The messages between the collector and an agent. Each is one line of JSON, sent in one piece: over ssh, Nagle's algorithm would
// delay a second small piece by 40 ms.

export type Request =
  | { type: 'read'; id: number; paths: readonly string[]; wantsOwnCpu?: boolean }
  | { type: 'connect'; id: number; host: string; port: number }
  | ConnectionMessage;

export type Response = Reading | ConnectionMessage;

export interface Reading {
  type: 'reading';
  id: number;
  /** On the agent's clock. */
  unixNs: string;
  /** By path. A file that cannot be read is missing. */
  files: Record<string, string | undefined>;
  /** The CPU time of the agent, and of the kernel's disk threads. */
  ownCpuNs?: number | undefined;
}

type ConnectionMessage =
  { type: 'data'; id: number; base64: string } | { type: 'close'; id: number; error?: string | undefined };

/** An agent that hears nothing for this long takes the collector to be gone, as when a laptop goes to sleep. */
export const MAX_SILENCE_MS = 60_000;

/** What an agent removes when the collector is gone. */
export interface CleanUp {
  /** The Docker socket, as the agent sees it. */
  socket: string;
  labelName: string;
  /** The containers of this campaign and of its jobs are removed, except those with the label `ownLabel`. */
  campaign: string;
  ownLabel: string;
}

/** Returns undefined for a last line that a broken connection has cut short. */
export function parseMessage<T extends Request | Response>(line: string): T | undefined {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
