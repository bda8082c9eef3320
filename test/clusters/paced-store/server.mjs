// A store whose true rate is known: it answers 250 reads a second, and 225 once the node `second` has gone.
// Writes are answered at once.
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const values = new Map();
let readsPerS = 250;
let freeAtMs = 0;

function watchSecond() {
  const socket = connect(81, 'second');
  socket.on('error', () => {}).resume();
  socket.on('close', () => {
    if (socket.bytesRead > 0) readsPerS = 225;
    else setTimeout(watchSecond, 100);
  });
}

createServer(async (request, response) => {
  const [, key, value] = String(request.url).split('/');
  if (value) values.set(key, value);
  else {
    freeAtMs = Math.max(freeAtMs, performance.now()) + 1000 / readsPerS;
    await sleep(freeAtMs - performance.now());
  }
  response.end(value ? '' : values.get(key));
}).listen(80);
createTcpServer((socket) => socket.on('error', () => {}).write('here')).listen(81);
watchSecond();
