import { createRequire } from 'node:module';
import { packagePath } from '../../src/common/paths.js';

interface NetworkGuard {
  isBehindOwnBridge(address: string, routeTable: string): boolean;
  onRefusal(error: Error): void;
}

const GUARD_FILE = packagePath('test/helpers/network-guard.cjs');

/** Loading it guards this process. */
export const networkGuard: NetworkGuard = createRequire(import.meta.url)(GUARD_FILE);

const refusals: Error[] = [];
networkGuard.onRefusal = (error) => void refusals.push(error);

const guardOption = `--require ${JSON.stringify(GUARD_FILE)}`;
process.env['NODE_OPTIONS'] = `${guardOption} ${process.env['NODE_OPTIONS'] ?? ''}`.trim();

/** Throws the first refusal since the last call. Clients take errors for nodes that are down, so the refusal alone may fail no test. */
export function assertStayedOffline(): void {
  const [refusal] = refusals.splice(0);
  if (refusal) throw refusal;
}
