// Keeps a Node process from reaching other machines. Tests load it through offline.ts, and the processes that they start through
// NODE_OPTIONS. It is plain JavaScript, because unit tests run without a build.
const dgram = require('node:dgram');
const dns = require('node:dns');
const { readFileSync, writeSync } = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const net = require('node:net');

/** The bridges of Docker, of hosts-bed.sh, and of kubernetes/node.sh. */
const OWN_BRIDGE = /^(docker0|br-[0-9a-f]{12}|dr\d+-br|lab0)$/;
const NPM_PROGRAM = /[\\/]np[mx](-cli\.js)?$/;
/** No command of the project has this exit status, so no test expects it. */
const REFUSED_STATUS = 113;

const thisMachine = new net.BlockList();
thisMachine.addSubnet('127.0.0.0', 8);
thisMachine.addAddress('0.0.0.0');
thisMachine.addAddress('::1', 'ipv6');
thisMachine.addAddress('::', 'ipv6');

const guard = {
  isBehindOwnBridge,
  /**
   * By default, ends the process, because the code that dialled may take an error for a node that is down.
   * @type {(error: Error) => void}
   */
  onRefusal(error) {
    writeSync(2, `${error.stack}\n`);
    process.exit(REFUSED_STATUS);
  },
};
module.exports = guard;

// npm installs the packages of examples and of new clones from its registry
if (!NPM_PROGRAM.test(process.argv[1] ?? '')) {
  guardSockets();
  guardNameLookUps();
}

function guardSockets() {
  checkCalls(net.Socket.prototype, 'connect', (args) => requireOwnHost(tcpHostIn(args)));
  for (const method of ['connect', 'send'])
    checkCalls(dgram.Socket.prototype, method, (args) => requireOwnHost(args.slice(1).find(isText)));
}

function guardNameLookUps() {
  for (const api of [dns, dns.promises]) {
    checkCalls(api, 'lookup', ([name]) => {
      if (name && name !== 'localhost' && !net.isIP(name)) refuse(`look up ${name}`);
    });
    // these always ask a name server
    for (const owner of [api, api.Resolver.prototype])
      for (const method of Object.keys(api).filter((name) => /^(resolve|reverse|lookupService)/.test(name)))
        if (method in owner) checkCalls(owner, method, ([name]) => refuse(`look up ${name}`));
  }
  syncBuiltinESMExports();
}

/**
 * @param {object} owner
 * @param {string} method
 * @param {(args: any[]) => void} check throws to prevent the call
 */
function checkCalls(owner, method, check) {
  const checked = new Proxy(Reflect.get(owner, method), {
    apply(original, self, args) {
      check(args);
      return Reflect.apply(original, self, args);
    },
  });
  Reflect.set(owner, method, checked);
}

/**
 * Returns undefined for a Unix socket, and for the default host, which is localhost.
 * @param {any[]} args options, a path, or a port and a host. `net.connect` wraps them in a further array
 * @returns {string | undefined}
 */
function tcpHostIn(args) {
  const [first, second] = args.flat();
  if (typeof first === 'object') return first?.path ? undefined : first?.host;
  return isText(second) ? second : undefined;
}

/** @param {string | undefined} host */
function requireOwnHost(host) {
  if (!host || host === 'localhost') return;
  if (net.isIP(host) && thisMachine.check(host, net.isIPv6(host) ? 'ipv6' : 'ipv4')) return;
  const hasContainers = process.env['DQLITE_RELIABILITY_TESTS_REACH'] === 'own-bridges';
  if (hasContainers && net.isIPv4(host) && isBehindOwnBridge(host, readFileSync('/proc/net/route', 'utf8')))
    return;
  refuse(`connect to ${host}`);
}

/**
 * Whether the most specific route to an IPv4 address leads to containers or namespaces of this machine.
 * @param {string} address
 * @param {string} routeTable the text of /proc/net/route, whose addresses are little-endian
 */
function isBehindOwnBridge(address, routeTable) {
  const target = Buffer.from(address.split('.').map(Number)).readUInt32LE();
  const rows = routeTable.trim().split('\n').slice(1);
  const routes = rows.map((row) => {
    const [device = '', network, , , , , , mask] = row.split(/\s+/);
    return { device, network: Number(`0x${network}`), mask: Number(`0x${mask}`) };
  });
  const matches = routes.filter(({ network, mask }) => ((target ^ network) & mask) === 0);
  const [chosen] = matches.sort((a, b) => b.mask - a.mask);
  return chosen !== undefined && OWN_BRIDGE.test(chosen.device);
}

/** @param {string} action */
function refuse(action) {
  const error = new Error(
    `a test tried to ${action}, but may only reach the loopback, Unix sockets and its own containers: listen on 127.0.0.1, or give the client a dial`,
  );
  guard.onRefusal(error);
  throw error;
}

/** @param {unknown} value */
function isText(value) {
  return typeof value === 'string';
}
