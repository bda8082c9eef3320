import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { execa } from 'execa';
import * as fc from 'fast-check';
import tar from 'tar-stream';
import { type TestContext, test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { contentsByFileName, madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { zipOf } from '../../test/helpers/data/zip.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { UserError } from '../common/errors.js';
import { DOCUMENTS } from '../dataset/files.js';
import { changeDescription } from './describe.js';
import { pack } from './pack.js';
import { unpack } from './unpack.js';

const page = async () => '# A dataset\n';
const { folder: whole, data } = await madeUpDataset(afterFile);
writeFileSync(join(whole, 'a.tar.4194305-720d8e90.tmp'), 'half');
writeFileSync(join(whole, 'my-a.tar.4194305-720d8e90.tmp'), 'of another');
await changeDescription(data, { doi: '10.5281/zenodo.1234567' });
await pack(data, join(whole, 'a.tar'), page);
const packed = readFileSync(join(whole, 'a.tar'));

/** A folder with the package of a dataset: `a.tar`. */
function withPackage(context: TestContext): string {
  const folder = temporaryFolder(context);
  writeFileSync(join(folder, 'a.tar'), packed);
  return folder;
}

test('packing and unpacking a dataset changes nothing', async (context) => {
  const folder = withPackage(context);
  await unpack(join(folder, 'a.tar'), join(folder, 'theirs'));
  assert.deepEqual(tablesOf(join(folder, 'theirs')), await tablesIn(packed));
  assert.deepEqual(
    DOCUMENTS.filter((name) => !existsSync(join(folder, 'theirs', name))),
    [],
  );
  assert.doesNotMatch(readFileSync(join(folder, 'theirs/ro-crate-metadata.json'), 'utf8'), /undefined/);
  await pack(join(folder, 'theirs'), join(folder, 'b.tar.gz'), page);
  assert.ok(gunzipSync(readFileSync(join(folder, 'b.tar.gz'))).equals(packed));
});

test('a package has the page of its dataset, under its checksums', async (context) => {
  const folder = temporaryFolder(context);
  // larger than any other document may be
  const html = `<!doctype html>${' '.repeat(11e6)}`;
  await pack(data, join(folder, 'a.tar'), page, async () => html);
  await unpack(join(folder, 'a.tar'), join(folder, 'theirs'));
  assert.ok(readFileSync(join(folder, 'theirs/index.html'), 'utf8') === html);
  assert.match(readFileSync(join(folder, 'theirs/README.md'), 'utf8'), /\]\(index\.html\)/);
  const entries = await entriesOf(readFileSync(join(folder, 'a.tar')));
  const others = entries.filter(([{ name }]) => name !== `${TOP}index.html`);
  const changed: Entry = [{ name: `${TOP}index.html` }, Buffer.from('<!doctype html>')];
  for (const [all, words] of [
    [others, /index\.html is missing/],
    [[...others, changed], /index\.html was changed/],
  ] as const) {
    writeFileSync(join(folder, 'b.tar'), await tarOf([...all]));
    await assertUserError(unpack(join(folder, 'b.tar'), join(folder, 'damaged')), words);
  }
});

test('the name of a package tells its format', async (context) => {
  const folder = withPackage(context);
  await assertUserError(
    pack(data, join(folder, 'a.zip'), page),
    /a\.zip: expected a name that ends in \.tar or \.tar\.gz\. For another format, extract/,
  );
  writeFileSync(join(folder, 'a.tar.gz'), gzipSync(packed).subarray(0, 2000));
  await assertUserError(unpack(join(folder, 'a.tar.gz'), join(folder, 'cut')), /a\.tar\.gz/);
});

test('a package has the DOI of its dataset', () => {
  assert.ok(packed.includes('doi: "10.5281/zenodo.1234567"'));
});

test('pack removes the temporary files of a killed process', () => {
  assert.deepEqual(readdirSync(whole).sort(), ['a.tar', 'data', 'in', 'my-a.tar.4194305-720d8e90.tmp']);
});

test('an old package without documents or a folder can be unpacked', async (context) => {
  const folder = withPackage(context);
  const tables = (await entriesOf(packed))
    .map(([{ name }, content]): Entry => [{ name: `./${name.slice(TOP.length)}` }, content])
    .filter(([{ name }]) => !(DOCUMENTS as readonly string[]).includes(basename(name)));
  writeFileSync(join(folder, 'b.tar'), await tarOf(tables));
  await unpack(join(folder, 'b.tar'), join(folder, 'theirs'));
  assert.deepEqual(contentsByFileName(join(folder, 'theirs')), await tablesIn(packed));
});

test('a package can be unpacked after people renamed its folder, and systems added files', async (context) => {
  const folder = withPackage(context);
  const [named, above] = ['_Über Raft (1)', 'sent'];
  await execa('tar', ['xf', 'a.tar'], { cwd: folder });
  mkdirSync(join(folder, above));
  renameSync(join(folder, TOP), join(folder, above, named));
  for (const added of ['.DS_Store', '._runs.csv', 'desktop.ini'])
    writeFileSync(join(folder, above, named, added), 'added');
  await execa('tar', ['czf', 'b.tar.gz', above], { cwd: folder });
  await unpack(join(folder, 'b.tar.gz'), join(folder, 'theirs'));
  assert.deepEqual(tablesOf(join(folder, 'theirs')), await tablesIn(packed));
});

test('pack tells how to add an author to a dataset', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const args = ['dataset', 'pack', data, join(folder, 'a.tar')];
  const { stderr } = await runCli(args);
  assert.match(stderr, /^note: the dataset names no author.* --by /m);
});

test('unpack recognises other kinds of file', async (context) => {
  const folder = temporaryFolder(context);
  writeFileSync(join(folder, 'sent.zip'), Buffer.from('PK\x03\x04…'));
  await assertUserError(
    unpack(join(folder, 'sent.zip'), join(folder, 'a')),
    /sent\.zip is not a complete \.zip file.*Get the file again/s,
  );
  await assertUserError(unpack(folder, folder), /is a folder/);
});

test('a .zip is unpacked, with a folder around the dataset and the files of a Mac', async (context) => {
  const folder = temporaryFolder(context);
  const files = (await entriesOf(packed)).map(([{ name }, content]): [string, Buffer] => [
    `Sent/${name}`,
    content,
  ]);
  const ofMac: [string, Buffer] = [`__MACOSX/Sent/${TOP}._datapackage.json`, Buffer.from('x')];
  writeFileSync(join(folder, 'a.zip'), zipOf([['Sent/', Buffer.alloc(0)], ofMac, ...files.reverse()]));
  await unpack(join(folder, 'a.zip'), join(folder, 'theirs'));
  assert.deepEqual(tablesOf(join(folder, 'theirs')), await tablesIn(packed));
});

test('a .zip has the guards of a tar file, and cannot lie about a size', async (context) => {
  const folder = temporaryFolder(context);
  const description = (await entriesOf(packed))[0]![1];
  const refuses = async (entries: Parameters<typeof zipOf>[0], message: RegExp) => {
    writeFileSync(join(folder, 'a.zip'), zipOf(entries));
    await assertUserError(unpack(join(folder, 'a.zip'), join(folder, 'theirs')), message);
    assert.deepEqual(readdirSync(folder), ['a.zip']);
  };
  const last: [string, Buffer] = ['datapackage.json', description];
  await refuses([['runs.csv', Buffer.alloc(1e6)], last], /has 1000000 bytes, but datapackage.json says/);
  await refuses([['runs.csv', Buffer.alloc(1e6), 10], last], /not a complete \.zip file: too many bytes/);
  await refuses([['more.csv', Buffer.alloc(1)], last], /does not list the file "more.csv"/);
  await refuses([['../runs.csv', Buffer.alloc(1)], last], /invalid relative path/);
  await refuses([['a.tar', packed]], /holds another archive, "a.tar"/);
});

test.for(['figures', 'summary', 'check', 'notebooks'])(
  '%s --data says that a .zip must be unpacked',
  async (command, context) => {
    const cwd = temporaryFolder(context);
    writeFileSync(join(cwd, 'a.zip'), zipOf([['a.tar', packed]]));
    const args = [command, '--data', 'a.zip'];
    const { stderr } = await runCli(args, { cwd });
    assert.match(stderr, /^error: \S*a\.zip is a \.zip archive.*\n.*unpack \S*a\.zip/);
  },
);

test('sha256sum confirms the checksums in a package', async (context) => {
  const folder = withPackage(context);
  await execa('tar', ['xf', 'a.tar'], { cwd: folder });
  const theirs = join(folder, TOP);
  const { stdout } = await execa('sha256sum', ['--check', '--strict', 'SHA256SUMS'], { cwd: theirs });
  const found = stdout.split('\n').map((line) => basename(line));
  const files = Object.keys(contentsByFileName(theirs)).filter((name) => name !== 'SHA256SUMS');
  assert.deepEqual(found.sort(), files.map((name) => `${name}: OK`).sort());
});

type Entry = [header: { name: string; type?: 'symlink'; linkname?: string }, content: Buffer];

const sha256 = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex');

const NOTHING: Entry = [{ name: '' }, Buffer.alloc(0)];

/** The folder in the package. It is named after the dataset. */
const TOP = 'made-up/';

const packages: Record<string, [change: (entries: Entry[]) => Entry[], message: RegExp]> = {
  'a path that leaves its folder': [
    (e) => [...e, [{ name: `${TOP}../evil.csv` }, Buffer.from('x')]],
    /"made-up\/..\/evil.csv": expected all files in one folder/,
  ],
  'an absolute path': [
    (e) => [...e, [{ name: '/tmp/evil.csv' }, Buffer.from('x')]],
    /"\/tmp\/evil.csv": expected all files in one folder/,
  ],
  'a folder beside its own': [
    (e) => [...e, [{ name: 'other/runs.csv' }, Buffer.from('x')]],
    /"other\/runs.csv": expected all files in one folder/,
  ],
  'a folder above': [
    (e) => e.map(([h, c]) => [{ ...h, name: `../${h.name}` }, c]),
    /expected all files in one folder/,
  ],
  'a link': [
    (e) => [...e, [{ name: `${TOP}runs.csv`, type: 'symlink', linkname: '/etc/passwd' }, Buffer.alloc(0)]],
    /runs.csv" is a symlink/,
  ],
  'a file too many': [(e) => [...e, [{ name: `${TOP}more.csv` }, Buffer.from('x')]], /"more.csv"/],
  'a file twice': [(e) => [...e, e[1]!], /comes twice/],
  'a table too few': [
    (e) => e.filter(([h]) => h.name !== `${TOP}runs.csv`),
    /runs.csv: is missing, but datapackage.json lists it/,
  ],
  'a document too few': [(e) => e.filter(([h]) => h.name !== `${TOP}LICENSE`), /LICENSE is missing/],
  'a changed document': [
    (e) => e.map(([h, c]) => (h.name === `${TOP}README.md` ? [h, Buffer.from('# Mine')] : [h, c])),
    /README.md was changed: its SHA-256 differs from the one in SHA256SUMS/,
  ],
  'a package without its description': [(e) => e.slice(1), /no datapackage.json/],
  'a path of its own in the package': [
    ([[header, content] = NOTHING, ...e]) => [
      [header, Buffer.from(content.toString().replace('"path": "runs.csv"', '"path": "../runs.csv"'))],
      ...e,
    ],
    /"..\/runs.csv": expected the name of the resource/,
  ],
  'a changed file': [
    (e) =>
      e.map(([h, c]) =>
        h.name === `${TOP}runs.csv` ? [h, Buffer.from(c.toString().replace('crash', 'crush'))] : [h, c],
      ),
    /runs.csv: was changed/,
  ],
  'tables that disagree, as its checksums have them': [
    (e) => {
      const [, runs] = e.find(([h]) => h.name === `${TOP}runs.csv`)!;
      const others = Buffer.from(runs.toString().replace('crash-1,', 'crash-2,'));
      const described = ([, c]: Entry) => Buffer.from(c.toString().replace(sha256(runs), sha256(others)));
      return [
        [e[0]![0], described(e[0]!)],
        ...e.slice(1).map(([h, c]): Entry => [h, c === runs ? others : c]),
      ];
    },
    /is not in runs, received "crash-1"/,
  ],
  'a longer file before the description': [
    (e) => e.map(([h, c]): Entry => [h, h.name === `${TOP}runs.csv` ? Buffer.alloc(1e6) : c]).reverse(),
    /runs.csv: has 1000000 bytes, but datapackage.json says \d+\. Nothing was unpacked/,
  ],
  'a longer file': [
    (e) => e.map(([h, c]) => (h.name === `${TOP}runs.csv` ? [h, Buffer.concat([c, c])] : [h, c])),
    /runs.csv: has \d+ bytes, but/,
  ],
};

for (const [name, [change, message]] of Object.entries(packages)) {
  test(`unpack refuses ${name}, and writes nothing`, async (context) => {
    const folder = withPackage(context);
    const entries = await entriesOf(packed);
    writeFileSync(join(folder, 'b.tar'), await tarOf(change(entries)));
    const before = readdirSync(folder, { recursive: true });
    await assertUserError(unpack(join(folder, 'b.tar'), join(folder, 'theirs')), message);
    assert.deepEqual(readdirSync(folder, { recursive: true }), before);
  });
}

test('unpack refuses a package that is too large, and a folder that exists', async (context) => {
  const folder = withPackage(context);
  await assertUserError(
    unpack(join(folder, 'a.tar'), join(folder, 'theirs'), 1000),
    /makes the archive too large/,
  );
  await assertUserError(unpack(join(folder, 'a.tar'), data), /exists already/);
  await assertUserError(pack(data, join(folder, 'a.tar'), page), /exists already/);
});

test('property: a damaged package is refused, or its tables are unharmed', async (context) => {
  const folder = temporaryFolder(context);
  const wanted = { ...(await tablesIn(packed)), 'datapackage.json': '' };
  let round = 0;
  const change = fc.record({
    cut: fc.option(fc.nat(packed.length - 1)),
    at: fc.nat(packed.length - 1),
    byte: fc.nat(255),
  });
  await fc.assert(
    fc.property(change, async ({ cut, at, byte }) => {
      const bytes = Buffer.from(cut === null ? packed : packed.subarray(0, cut));
      if (at < bytes.length && cut === null) bytes[at] = byte;
      const file = join(folder, `${round}.tar`);
      const target = join(folder, `theirs-${round++}`);
      writeFileSync(file, bytes);
      try {
        await unpack(file, target);
        assert.deepEqual({ ...tablesOf(target), 'datapackage.json': '' }, wanted);
      } catch (error) {
        assert.ok(error instanceof UserError, (error as Error).stack);
        assert.equal(existsSync(target), false);
      }
    }),
    { numRuns: 80 },
  );
});

/** The files of a dataset without the documents that `pack` added. */
function tablesOf(folder: string): Record<string, string> {
  const documents = new Set<string>(DOCUMENTS);
  return Object.fromEntries(
    Object.entries(contentsByFileName(folder)).filter(([name]) => !documents.has(name)),
  );
}

/** The same files in a package. */
async function tablesIn(bytes: Buffer): Promise<Record<string, string>> {
  const entries = await entriesOf(bytes);
  const files = entries.map(([{ name }, content]) => [basename(name), content.toString('base64')] as const);
  return Object.fromEntries(files.filter(([name]) => !(DOCUMENTS as readonly string[]).includes(name)));
}

async function entriesOf(bytes: Buffer): Promise<Entry[]> {
  const extract = tar.extract();
  extract.end(bytes);
  const entries: Entry[] = [];
  for await (const entry of extract) {
    const parts: Buffer[] = [];
    for await (const part of entry) parts.push(part as Buffer);
    entries.push([{ name: entry.header.name! }, Buffer.concat(parts)]);
  }
  return entries;
}

async function tarOf(entries: readonly Entry[]): Promise<Buffer> {
  const archive = tar.pack();
  for (const [header, content] of entries) archive.entry(header as tar.Header, content);
  archive.finalize();
  const parts: Buffer[] = [];
  for await (const part of archive) parts.push(part as Buffer);
  return Buffer.concat(parts);
}
