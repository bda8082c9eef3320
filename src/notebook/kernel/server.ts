/** The Jupyter kernel: tslab with our additions. Importing this module starts it. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Converter } from 'tslab/dist/converter.js';
import tslabExecutor from 'tslab/dist/executor.js';
import { JupyterHandlerImpl } from 'tslab/dist/jupyter.js';
import { startKernel } from 'tslab/dist/main.js';
import { createCellExecutor, failCellsOnUncaughtErrors } from './cells.js';
import { correctMessaging } from './messaging.js';
import { warmUp } from './warm-up.js';

/** tslab skips any cell that arrives within this time after an error. We delay the error reply as long, so that the next cell runs. */
const SKIP_AFTER_ERROR_MS = 200;

/** Text that is printed within this time is sent as one message. */
const BATCH_MS = 50;

/** JupyterLab and jupyter_client repeat their question within this time. */
const QUIET_MS = 700;

const { prototype } = JupyterHandlerImpl;
const { handleExecute, handleKernel } = prototype;
let hasCell = false;
let converter: Converter | undefined;

/** Resolves once Jupyter has stopped asking for the kernel's info, which it does until it is connected. Earlier work would delay the start. */
const connected = new Promise((resolve) => {
  let timer: NodeJS.Timeout | undefined;
  prototype.handleKernel = function () {
    clearTimeout(timer);
    timer = setTimeout(resolve, QUIET_MS);
    return handleKernel.call(this);
  };
});

/** Batches printed text, because Jupyter's server drops output above a thousand messages a second. */
prototype.handleExecute = async function (request, send, display) {
  hasCell = true;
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
tslabExecutor.createExecutor = (folder, converters) => {
  converter = converters.node;
  return createCellExecutor(folder, converters, (message) => {
    lastFailure = message;
  });
};
correctMessaging(() => lastFailure);
startKernel({ configPath: process.argv[2], enableFindLocal: false });
failCellsOnUncaughtErrors();

export const warmedUp: Promise<void> = connected.then(() => converter && warmUp(converter, () => hasCell));
