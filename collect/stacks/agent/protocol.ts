import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Operator } from '../../model/stack.js';
import type { LoadConfig } from './config.js';

/** A folder of the host is mounted here in the container. It has the following files. */
export const AGENT_FOLDER = '/agent';
export const AGENT_FILES = {
  agent: 'agent.mjs',
  stack: 'stack.mjs',
  task: 'task.json',
  socket: 'socket',
} as const;
export const RESULTS_FOLDER = '/results';

export type Role =
  | { readonly role: 'load'; readonly config: LoadConfig }
  | { readonly role: 'watcher'; readonly addresses: Readonly<Record<string, readonly string[]>> };

export type Task = Role & {
  readonly variables: Readonly<Record<string, string>>;
  readonly secrets: readonly string[];
};

/** An agent on this machine has its socket to the collector as this descriptor. */
export const COLLECTOR_FD = 3;

/** The task of an agent on this machine. `clean-up` only finishes what an earlier command has left in the journal. */
export type LocalTask = ((Role & { readonly keyPrefix: string }) | { readonly role: 'clean-up' }) & {
  /** The paths of the stack's file, of its cluster's journal, and of the folder with the agents. */
  readonly file: string;
  readonly journal: string;
  readonly folder: string;
  /** The id of the collector's process. */
  readonly collector: number;
  /** The label of the run's fault. */
  readonly fault?: string | undefined;
  /** Texts that are no secrets, even if a variable has them. */
  readonly publicNames: readonly string[];
};

/** From the load on this machine to the collector. */
export type LoadNews = { readonly event: object } | { readonly servedMs: number };

/**
 * From the collector to the watcher. `probe` writes and reads through a new connection. `finalReads` has a JSON list of keys for its node. The
 * others are functions of the stack, or of the run's fault.
 */
export interface Question {
  readonly id: number;
  readonly call:
    | 'leader'
    | 'handOver'
    | 'version'
    | 'setUp'
    | 'isReady'
    | 'rescue'
    | 'probe'
    | 'finalReads'
    | 'primary'
    | 'inject'
    | 'lift'
    | 'confirm';
  readonly node: string;
}

/** From the watcher to the collector: what `rescue` wants done. */
export interface Order {
  readonly kind: 'order';
  readonly id: number;
  readonly action: keyof Operator;
  readonly node: string;
  readonly command?: string | undefined;
}

/** To a question, or to an order. */
export interface Answer {
  readonly kind: 'answer' | 'error';
  readonly id: number;
  readonly text?: string | undefined;
}

export interface Status {
  readonly kind: 'waiting' | 'mistake' | 'ready';
  /** The reason, or with `ready` a warning about the driver. */
  readonly text?: string | undefined;
}

/** From the watcher to the collector. */
export type Message = Status | Answer | Order;

/** Exchanges lines of JSON over a socket. Returns the function that sends one. Errors show as the socket's event `close`. */
export function exchange<In, Out>(socket: Socket, receive: (message: In) => void): (message: Out) => void {
  createInterface({ input: socket })
    .on('line', (line) => {
      if (line.endsWith('}') && !socket.readableEnded) receive(JSON.parse(line)); // else the sender died within the line
    })
    .on('error', () => {});
  socket.on('error', () => {});
  return (message) => void socket.write(`${JSON.stringify(message)}\n`);
}
