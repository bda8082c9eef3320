import assert from 'node:assert/strict';
import { test } from 'vitest';
import { DISK_PROBE, FUSE_PROBE } from './docker-disks.js';

test('the probes for disks run without an SELinux label, as the containers that make the disks do', () => {
  assert.match(DISK_PROBE.options.join(' '), /--security-opt label=disable/);
  assert.match(FUSE_PROBE.options.join(' '), /--security-opt label=disable/);
});
