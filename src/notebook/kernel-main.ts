/** Starts the Jupyter kernel: tslab with our additions. Its only argument is the connection file. */
import { setTimeout as pause } from 'node:timers/promises';
import tslabExecutor from 'tslab/dist/executor.js';
import { JupyterHandlerImpl } from 'tslab/dist/jupyter.js';
import { startKernel } from 'tslab/dist/main.js';
import { createCellExecutor, failCellsOnUncaughtErrors } from './kernel/cells.js';
import { correctMessaging } from './kernel/messaging.js';

/** tslab skips any cell that arrives within this time after an error. We delay the error reply as long, so that the next cell runs. */
const SKIP_AFTER_ERROR_MS = 200;

/** Text that is printed within this time is sent as one message. */
const BATCH_MS = 50;

const { prototype } = JupyterHandlerImpl;
const { handleExecute } = prototype;

/** Batches printed text, because Jupyter's server drops output above a thousand messages a second. */
prototype.handleExecute = async function (request, send, display) {
  let [stream, text, startMs] = ['', '', 0];
  const flush = () => {
    if (text !== '') send(stream, text);
    text = '';
  };
  const write: typeof send = (name, chunk) => {
    if (name !== stream || performance.now() - startMs > BATCH_MS) flush();
    if (text === '') {
      startMs = performance.now();
      setTimeout(flush, BATCH_MS);
    }
    stream = name;
    text += chunk;
  };
  const reply = await handleExecute.call(this, request, write, (...message) => {
    flush();
    display(...message);
  });
  flush();
  if (reply.status === 'error') await pause(SKIP_AFTER_ERROR_MS);
  return reply;
};

let lastFailure = '';
tslabExecutor.createExecutor = (folder, converters) =>
  createCellExecutor(folder, converters, (message) => {
    lastFailure = message;
  });
correctMessaging(() => lastFailure);
startKernel({ configPath: process.argv[2], enableFindLocal: false });
failCellsOnUncaughtErrors();
