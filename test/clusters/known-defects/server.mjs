// A store of two nodes, with a switch for each defect. `first` leads, and copies each write to `second` before it acknowledges it. `second`
// takes over when `first` dies, and most defects begin then. README.md lists them.
import { createServer, get } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [self = '', peer = '', defect = ''] = process.argv.slice(2);

/** How long `second` refuses all requests after the death of `first`. Defects that have a length of their own get no such time. */
const TAKE_OVER_MS = ['writes-down', 'slow-answers', 'failing-share'].includes(defect) ? 0 : 2000;
const DEFECT_MS = 8000;

/** @type {Map<string, string>} */
const values = new Map();
/** @type {string | undefined} */
let leader = self === 'second' ? 'first' : undefined;
let tookOverAt = -Infinity;
let returnedAt = -Infinity;
let isPeerBack = false;
/** The requests, and among them the writes, that this node has got since it took over. */
const seen = { requests: 0, writes: 0 };
let hasReadStale = false;

/** @param {string} path @returns {Promise<string>} */
const askPeer = (path) =>
  new Promise((resolve, reject) => {
    get(`http://${peer}/${path}`, (answer) => resolve(text(answer))).on('error', reject);
  });

const isDefective = () => performance.now() < tookOverAt + DEFECT_MS;

/** @param {string} key */
async function read(key) {
  if (defect === 'unreadable' && isPeerBack) throw new Error('the data file is corrupt');
  if (defect === 'stale-read' && self === 'second' && values.has(key) && !hasReadStale) {
    hasReadStale = true;
    return '';
  }
  return values.get(key) ?? '';
}

/** @param {string} key @param {string} value */
async function write(key, value) {
  if (self === 'first') await askPeer(`copy/${key}/${value}`);
  const number = self === 'second' ? ++seen.writes : Infinity;
  if (defect === 'writes-down' && isDefective()) throw new Error('read-only');
  if (defect === 'late-then-lost' && number <= 5) while (!isPeerBack) await sleep(100);
  else values.set(key, defect === 'wrong-values' && number <= 7 ? 'garbage' : value);
  console.log(`acknowledged ${key}`);
  return '';
}

/** @param {string} key @param {string | undefined} value */
async function serve(key, value) {
  if (leader !== self) throw new Error('not the leader');
  if (defect === 'never-worked' && !key.startsWith('trial')) throw new Error('quota exceeded');
  if (defect === 'failing-share' && self === 'second' && !isPeerBack && ++seen.requests % 3 === 0)
    throw new Error('a shard is missing');
  if (defect === 'slow-return' && performance.now() < returnedAt + DEFECT_MS) throw new Error('resyncing');
  if (defect === 'slow-answers' && isDefective()) await sleep(1500);
  return value === undefined ? read(key) : write(key, value);
}

/** Tells `first` who leads, when it has started. */
function welcome() {
  isPeerBack = leader === self;
  if (isPeerBack) returnedAt = performance.now();
  // as a replica does whose primary comes back empty
  if (isPeerBack && defect === 'lost-at-restart') {
    for (const key of values.keys()) console.log(`wiped ${key}`);
    values.clear();
  }
  return leader ?? '';
}

async function takeOver() {
  if (leader === self) return;
  leader = undefined;
  if (TAKE_OVER_MS > 0) await sleep(TAKE_OVER_MS);
  [leader, tookOverAt] = [self, performance.now()];
}

createServer({ keepAliveTimeout: 0 }, async (request, response) => {
  const [, action, key = '', value] = String(request.url).split('/');
  if (action === 'leader') response.end(leader);
  else if (action === 'copy') response.end(void values.set(key, String(value)));
  else if (action === 'join') {
    // the answer never ends, so its connection lives as long as `first`
    response.on('close', takeOver).write(welcome());
  } else
    await serve(key, value).then(
      (answer) => response.end(answer),
      (error) => response.writeHead(503).end(error.message),
    );
}).listen(80);

function join() {
  get('http://second/join', { agent: false }, (answer) =>
    answer.on('data', (name) => {
      leader = String(name);
    }),
  ).on('error', () => setTimeout(join, 100));
}
if (self === 'first') join();
