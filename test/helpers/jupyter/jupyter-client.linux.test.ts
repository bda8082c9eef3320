import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../data/made-up-runs.js';
import { findJupyterPython } from './jupyter-client.js';

test('the first line of Jupyter’s launcher is used only if it names a Python', async (t) => {
  const bin = temporaryFolder(t);
  vi.stubEnv('PATH', `${bin}:${process.env['PATH']}`);
  const pythonFor = (firstLine: string) => {
    writeFileSync(join(bin, 'jupyter-lab'), `${firstLine}\n`, { mode: 0o755 });
    return findJupyterPython();
  };
  assert.equal(await pythonFor('#!/opt/venv/bin/python3.11'), '/opt/venv/bin/python3.11');
  assert.equal(await pythonFor('#!/usr/bin/env python3'), 'python3');
  assert.equal(await pythonFor('#!/bin/sh'), 'python3');
});
