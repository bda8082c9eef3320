import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Address } from '../../model/node.js';
import { MEMBER_ROLES, type MemberRole } from '../../model/node-roles.js';
import type { NodeClient } from '../parts/database.js';
import {
  encodeRequest,
  encodeText,
  encodeWord,
  type Message,
  REQUEST,
  RESPONSE,
  readIntegers,
  readText,
  takeMessage,
} from './wire.js';

const TRANSFER_EXPIRED = 'leadership transfer failed';
const MAX_TRANSFER_ATTEMPTS = 3;

const FORMAT_WITH_ROLES = 1n;

/** A connection to a dqlite node. Changes of membership and SQL queries must be sent to the leader. */
export class DqliteClient implements NodeClient {
  private socket: Duplex | undefined;
  private unparsedBytes: Buffer = Buffer.alloc(0);
  private pendingCalls: { resolve: (message: Message) => void; reject: (error: Error) => void }[] = [];

  constructor(
    private readonly address: Address,
    private readonly timeoutMs = 1000,
  ) {}

  async leader(): Promise<string | undefined> {
    const { body } = await this.call(RESPONSE.node, REQUEST.leader, encodeWord(0n));
    return readText(body, 8).value || undefined;
  }

  async members(): Promise<Map<string, { id: bigint; role: MemberRole }>> {
    const { body } = await this.call(RESPONSE.nodes, REQUEST.cluster, encodeWord(FORMAT_WITH_ROLES));
    const members = new Map<string, { id: bigint; role: MemberRole }>();
    let offset = 8;
    for (let i = body.readBigUInt64LE(0); i > 0n; i--) {
      const { value, next } = readText(body, offset + 8);
      const role = MEMBER_ROLES[Number(body.readBigUInt64LE(next))] ?? 'spare';
      members.set(value, { id: body.readBigUInt64LE(offset), role });
      offset = next + 8;
    }
    return members;
  }

  /**
   * A follower ignores Raft's TimeoutNow while it appends to its log, and the leader sends that message only once. So under writes a
   * transfer can expire, and must be requested again: https://github.com/canonical/go-dqlite/issues/271
   */
  async transferTo(id: bigint): Promise<void> {
    for (let attempt = 1; attempt <= MAX_TRANSFER_ATTEMPTS; attempt++) {
      try {
        await this.call(RESPONSE.empty, REQUEST.transfer, encodeWord(id));
        return;
      } catch (error) {
        if ((error as Error).message !== TRANSFER_EXPIRED) throw error;
      }
    }
    throw new Error(
      `${TRANSFER_EXPIRED} ${MAX_TRANSFER_ATTEMPTS} times: check that the new leader is a reachable voter`,
    );
  }

  async remove(id: bigint): Promise<void> {
    await this.call(RESPONSE.empty, REQUEST.remove, encodeWord(id));
  }

  async addSpare(id: bigint, address: string): Promise<void> {
    await this.call(RESPONSE.empty, REQUEST.add, encodeWord(id), encodeText(address));
  }

  /** Resolves only after the leader has brought the member's log up to date. */
  async makeVoter(id: bigint): Promise<void> {
    const role = BigInt(MEMBER_ROLES.indexOf('voter'));
    await this.call(RESPONSE.empty, REQUEST.assign, encodeWord(id), encodeWord(role));
  }

  async queryIntegers(database: string, sql: string): Promise<bigint[]> {
    await this.call(RESPONSE.welcome, REQUEST.client, encodeWord(0n));
    const openArguments = [encodeText(database), encodeWord(0n), encodeText('volatile')];
    const openResponse = await this.call(RESPONSE.database, REQUEST.open, ...openArguments);
    const databaseId = encodeWord(BigInt(openResponse.body.readUInt32LE(0)));
    const { body } = await this.call(RESPONSE.rows, REQUEST.querySql, databaseId, encodeText(sql));
    this.close(); // the next query needs a new connection, because a connection can open a database only once
    return readIntegers(body);
  }

  close(): void {
    this.fail(new Error('connection closed'));
  }

  private async call(responseType: number, requestType: number, ...parts: Buffer[]): Promise<Message> {
    const socket = this.open();
    const timer = setTimeout(() => this.fail(new Error('no answer in time')), this.timeoutMs);
    const answer = new Promise<Message>((resolve, reject) => this.pendingCalls.push({ resolve, reject }));
    socket.write(encodeRequest(requestType, ...parts));
    const message = await answer.finally(() => clearTimeout(timer));
    if (message.type === responseType) return message;
    if (message.type !== RESPONSE.failure) throw new Error(`unexpected answer of type ${message.type}`);
    throw new Error(readText(message.body, 8).value);
  }

  private open(): Duplex {
    if (this.socket) return this.socket;
    const { host, port, dial } = this.address;
    const socket = dial?.(host, port) ?? connect({ host, port, noDelay: true });
    this.socket = socket;
    socket.write(encodeWord(1n)); // the handshake: the version of the protocol
    socket.on('data', (bytes) => {
      this.unparsedBytes = Buffer.concat([this.unparsedBytes, bytes]);
      for (let split = takeMessage(this.unparsedBytes); split; split = takeMessage(this.unparsedBytes)) {
        this.unparsedBytes = split.rest;
        this.pendingCalls.shift()?.resolve(split.message);
      }
    });
    // a late event of an old socket must not close the new one
    const onDisconnect = (error: Error) => this.socket === socket && this.fail(error);
    socket.on('error', onDisconnect);
    socket.on('close', () => onDisconnect(new Error('connection lost')));
    return socket;
  }

  private fail(error: Error): void {
    this.socket?.destroy();
    this.socket = undefined;
    this.unparsedBytes = Buffer.alloc(0);
    for (const { reject } of this.pendingCalls.splice(0)) reject(error);
  }
}
