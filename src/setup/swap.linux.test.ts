import assert from 'node:assert/strict';
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { assertEachTells } from '../../test/helpers/facts.js';
import { type FakeHost, fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { UserError } from '../common/errors.js';
import { addSwap, borrowSwap, removeSwap } from './swap.js';

const HEAD = 'Filename\tType\tSize\tUsed\tPriority\n';

/** Commands of a machine whose swapon and swapoff change the kernel’s list. */
const COMMANDS = {
  chattr: 'echo "Operation not supported while reading flags" >&2; exit 1',
  dd: 'for word in "$@"; do case $word in of=*) echo 0 >"$(echo "$word" | cut -c4-)" ;; esac; done',
  mkswap: '',
  swapon: 'echo "$1 file 64 0 -2" >>"$FOLDER/swaps"',
  swapoff: `printf '${HEAD.replaceAll('\t', '\\t').replaceAll('\n', '\\n')}' >"$FOLDER/swaps"`,
};

function machine(host: FakeHost, list = HEAD) {
  const paths = { file: join(host.folder, 'swap'), list: join(host.folder, 'swaps') };
  writeFileSync(paths.list, list);
  const said: string[] = [];
  return { paths, said, say: (message: string) => said.push(message) };
}

test('a machine without swap gets a swap file, which can be removed', async (t) => {
  const host = fakeHost(t, COMMANDS, { isRoot: true });
  const { paths, said, say } = machine(host);
  await addSwap(host, 64, say, paths);
  assert.deepEqual(host.calls(), [
    `chattr +C ${paths.file}`,
    `dd if=/dev/zero of=${paths.file} bs=1M count=64`,
    `mkswap ${paths.file}`,
    `swapon ${paths.file}`,
  ]);
  assert.match(said[0]!, /64 MB.*--no-swap/, 'said before');
  assert.equal(statSync(paths.file).mode & 0o777, 0o600);
  await removeSwap(host, say, paths);
  assert.equal(host.calls().at(-1), `swapoff ${paths.file}`);
  assert.ok(!existsSync(paths.file));
  await removeSwap(host, say, paths);
  assert.match(said.at(-1)!, /nothing to remove/);
});

test('a swap file on btrfs is not copied on write', async (t) => {
  const btrfs = {
    ...COMMANDS,
    chattr: '[ -s "$2" ] || touch "$2.nocow"',
    swapon: `[ -e "$1.nocow" ] || { echo "swapon failed: Invalid argument" >&2; exit 1; }; ${COMMANDS.swapon}`,
  };
  const host = fakeHost(t, btrfs, { isRoot: true });
  const { paths, say } = machine(host);
  writeFileSync(paths.file, 'left by a set-up that was killed');
  assert.ok(await addSwap(host, 64, say, paths));
});

test('a machine with swap is not changed', async (t) => {
  const host = fakeHost(t, {}, { isRoot: true });
  const { paths, said, say } = machine(host, `${HEAD}/dev/sda2 partition 1024 0 -2\n`);
  await addSwap(host, 64, say, paths);
  assertEachTells(said, ['/dev/sda2', 'no swap file']);
});

test('a swap file that the kernel refuses is removed', async (t) => {
  const host = fakeHost(
    t,
    { ...COMMANDS, swapon: 'echo "swapon failed: Invalid argument" >&2; exit 1' },
    { isRoot: true },
  );
  const { paths, say } = machine(host);
  await assert.rejects(
    addSwap(host, 64, say, paths),
    (error) => error instanceof UserError && /Invalid argument/.test(error.message),
  );
  assert.ok(!existsSync(paths.file));
});

test('only root can make a swap file', async (t) => {
  const host = fakeHost(t, COMMANDS);
  const { paths, say } = machine(host);
  await assert.rejects(addSwap(host, 64, say, paths), /only root .*sudo/);
});

test('a command takes over the swap file of a killed command, but not that of a running one or of `setup`', async (t) => {
  const host = fakeHost(t, COMMANDS, { isRoot: true });
  const { paths, say } = machine(host);
  assert.equal(await borrowSwap(host, 64, say, paths), true);
  assert.equal(await borrowSwap(host, 64, say, paths), false);
  const aboveAnyPid = 2 ** 22 + 1;
  writeFileSync(`${paths.file}.owner`, String(aboveAnyPid));
  assert.equal(await borrowSwap(host, 64, say, paths), true);
  await removeSwap(host, say, paths);
  await addSwap(host, 64, say, paths);
  assert.equal(await borrowSwap(host, 64, say, paths), false);
});

test('a Mac gets no swap file, but is told where Docker’s swap is set', async (t) => {
  const host = fakeHost(t, COMMANDS, { isRoot: true, platform: 'darwin' });
  const { paths, say } = machine(host);
  await assert.rejects(borrowSwap(host, 64, say, paths), /swap of Docker’s virtual machine/);
  assert.ok(!existsSync(paths.file));
});
