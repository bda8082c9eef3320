// What the build changes in danfojs: its imports, its reads of two getters, and its types. See docs/reference/development.md.
import { cpSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importPath, pathsBelow } from '../../tools/build/portable.mjs';

/**
 * The getters `values` and `index` of a frame return copies (src/frames/copies.ts), and danfojs reads them once for each row in many
 * loops. This plugin makes danfojs read the private fields behind them. It also keeps danfojs from giving new values the old types.
 * @type {import('esbuild').Plugin}
 */
const DANFO_READS_ITS_FIELDS = {
  name: 'danfo-reads-its-fields',
  setup({ onLoad }) {
    onLoad({ filter: /danfojs-base[\\/]core[\\/]\w[\w.]*\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8')
        .replace(/\.values\b(?!\()/g, () => '.$data')
        .replace(/dtypes: (__spreadArray\(\[\], this\.dtypes, true\)|this\.dtypes),/g, '')
        .replace(/\b(_?this|ndFrame)\.index\b/g, (_, frame) => `${frame}.$index`),
    }));
  },
};

/** Options for esbuild, with paths from the root of the project. */
export const DANFO_BUNDLE = {
  entryPoints: ['src/frames/danfojs/bundle.ts'],
  alias: {
    mathjs: './src/frames/danfojs/stand-ins/mathjs.cjs',
    'node-fetch': './src/frames/danfojs/stand-ins/node-fetch.cjs',
  },
  plugins: [DANFO_READS_ITS_FIELDS],
  external: ['plotly.js-dist-min'], // danfojs only uses plotly in a browser
};

/** The types of danfojs import these packages, which are not installed. The build redirects the imports to `absent-types.d.ts`. */
const MISSING_IMPORTS = /from (["'])(table|plotly\.js-dist-min|node-fetch|papaparse|xlsx|request)\1/g;

/**
 * Lines that the build removes from the types of danfojs. Otherwise, editors would suggest the private members, and notebooks would load
 * the types of Node for cells that do not need them.
 */
const UNWANTED_LINES = /^( *(private |protected |\$)|\/\/\/ <reference types="node").*\n/gm;

/**
 * Other changes to the types: the end of a file's path, a pattern, and its replacement.
 * @type {[string, RegExp, string][]}
 */
const TYPE_CHANGES = [
  // these need TensorFlow
  ['.d.ts', /^ *get tensor\(\): any;\n/gm, ''],
  ['src/index.d.ts', / (MinMaxScaler|StandardScaler|tensorflow),/g, ''],
  // with this line, any method of pandas would compile. Frames need it for their columns
  ['src/core/series.d.ts', /^ *\[key: string\]: any;\n/m, ''],
  [
    '.d.ts',
    /\b(lt|le|gt|ge|eq|ne)\(other: /g,
    '$&string | boolean | bigint | Date | Array<number | string | Date> | ',
  ],
  ['.d.ts', /\bsub\(other: /g, '$&string | bigint | Date | '],
  ['.d.ts', /\b(diff|pctChange)\(other:/g, '$1(other?:'],
  ['base/core/frame.d.ts', /^ *copy\(\): DataFrame;\n/m, '$&    shift(periods?: number): DataFrame;\n'],
  [
    'base/core/series.d.ts',
    /^ *copy\(\): Series;\n/m,
    `$&${['diff', 'pctChange', 'shift'].map((name) => `    ${name}(periods?: number): Series;\n`).join('')}    quantile(share?: number): number;\n    get danfo(): Series;\n`,
  ],
  ['.d.ts', /\bfillNa\(value: (?=number)/g, '$&Series | Date | '],
  ['.d.ts', /\b(i?loc\(rows: )(?=Array)/g, '$1Series | '],
  ['.d.ts', /\bat\(row: string\)/g, 'at(row: string | number)'],
  ['base/core/series.d.ts', /("boolean") \| "undefined"/g, '$1'],
];

/** @type {(path: string, text: string) => string} */
const changeTypes = (path, text) =>
  TYPE_CHANGES.reduce(
    (changed, [end, ...change]) => (path.endsWith(end) ? changed.replace(...change) : changed),
    text,
  );

/** Matches `mean` in danfojs's type for groups. After it, the build declares `median` and `quantile`, which `src/frames/` adds. */
const GROUP_MEAN = /^( *)mean(\(\): DataFrame;\n)/m;
const GROUP_MEAN_AND_ADDITIONS = '$&$1median$2$1quantile(share?: number | readonly number[]): DataFrame;\n';

/** The type of `concat` as corrected by `src/frames/`. */
const CONCAT_TYPE = "declare const concat: import('../../../../joined.js').Concat;\nexport default concat;\n";

/**
 * Copies the types of danfojs to dist/, because users of this package do not have danfojs-node. Then makes all imports use the copy.
 * @param {string} root
 */
export function copyDanfoTypes(root) {
  const from = join(root, 'node_modules/danfojs-node');
  const dist = join(root, 'dist');
  const to = join(dist, 'src/frames/danfojs/types');
  /** @param {string} path */
  const isTypes = (path) => path.endsWith('.d.ts');
  cpSync(join(from, 'dist'), to, {
    recursive: true,
    filter: (path) => statSync(path).isDirectory() || isTypes(path),
  });
  cpSync(join(root, 'src/frames/danfojs/absent-types.d.ts'), join(to, 'absent.d.ts'));
  writeFileSync(join(to, 'danfojs-base/transformers/concat.d.ts'), CONCAT_TYPE);
  const types = 'danfojs-node/src/index';
  const { name, version } = JSON.parse(readFileSync(join(from, 'package.json'), 'utf8'));
  writeFileSync(
    join(to, 'package.json'),
    JSON.stringify({ name, version, type: 'commonjs', types: `${types}.d.ts` }),
  );
  /** @type {(file: string, target: string) => string} */
  const pathTo = (file, target) => `'${importPath(file, join(to, target))}'`;
  for (const path of pathsBelow(dist).filter(isTypes)) {
    const file = join(dist, path);
    const text = readFileSync(file, 'utf8');
    const patched = file.startsWith(to)
      ? changeTypes(path, text)
          .replace(MISSING_IMPORTS, `from ${pathTo(file, 'absent')}`)
          .replace(UNWANTED_LINES, '')
          .replace(GROUP_MEAN, GROUP_MEAN_AND_ADDITIONS)
      : text.replace(/(["'])danfojs-node\1/g, pathTo(file, `${types}.js`));
    if (patched !== text) writeFileSync(file, patched);
  }
}
