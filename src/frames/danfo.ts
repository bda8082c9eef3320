import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { packagePath } from '../common/paths.js';
import {
  checkArguments,
  checkConstructor,
  FRAME_SIGNATURES,
  SERIES_SIGNATURES,
  TEXT_SIGNATURES,
} from './arguments.js';
import { arithmeticMethods } from './arithmetic.js';
import { interceptAssignments } from './assignment.js';
import { fromContent, lazyColumn, storageMethods } from './cells.js';
import { copyingGetters } from './copies.js';
import { csvReader, type Papa, toCSV } from './csv.js';
import { frameMethods } from './frames.js';
import { groupMethods } from './group-methods.js';
import { patchGroups } from './groups.js';
import { createConcat } from './joined.js';
import { jsonFunctions } from './json.js';
import { withLabelsOf } from './labels.js';
import { rowMethods } from './rows.js';
import { seriesMethods, textMethods } from './series.js';
import { correctedMethods, refuseExcel, sharedMethods } from './shared-methods.js';
import { createDt, dateRange } from './times.js';
import { type Danfo, normalizeColumn } from './values.js';

let danfo: Danfo | undefined;

/** Returns danfojs with this project's patches. It is loaded at the first call, because loading is slow. */
export function danfojs(): Danfo {
  if (!danfo) {
    const bundlePath = packagePath('dist/src/frames/danfojs/bundle.js');
    if (!existsSync(bundlePath))
      throw new UserError(`data frames are not built yet: type npm run build in ${packagePath()}`);
    const bundled = createRequire(import.meta.url)(bundlePath);
    danfo = patchDanfo(bundled.danfo, bundled.Papa);
  }
  return danfo;
}

/** Makes a DataFrame from one array per column. Values that danfojs cannot hold, such as bigints, are converted at a column's first use. */
export function frameFromColumns(
  columns: readonly string[],
  cells: readonly (readonly unknown[])[],
): DataFrame {
  const converted = cells.map((values) => lazyColumn(() => normalizeColumn(values)));
  return fromContent(danfojs().DataFrame, { columns, cells: converted, rowCount: cells[0]?.length ?? 0 });
}

/** Patches danfojs so that it follows the rule in docs/reference/frames.md. */
function patchDanfo(danfo: Danfo, papa: Papa): Danfo {
  const { DataFrame, Series, NDframe, Utils, Str } = danfo;
  const Dt = createDt(danfo);
  // The exported DataFrame and Series are subclasses, but their methods, such as `head`, return instances of the parent classes.
  // Most patches therefore go to the parent classes, so that these results are patched too.
  const frameParent = Object.getPrototypeOf(DataFrame.prototype);
  const seriesParent = Object.getPrototypeOf(Series.prototype);
  const groupsOf = patchGroups(danfo);
  patch(NDframe.prototype, storageMethods(danfo), copyingGetters, { toJSON: DataFrame.prototype.toJSON });
  patch(frameParent, frameMethods(danfo), groupMethods(danfo, groupsOf));
  patch(seriesParent, seriesMethods({ ...danfo, Dt }));
  patch(frameParent, rowMethods(danfo));
  for (const parent of [frameParent, seriesParent])
    patch(parent, sharedMethods, arithmeticMethods, correctedMethods(parent));
  for (const { prototype } of [DataFrame, Series])
    patch(prototype, { toCSV: frameParent.toCSV, toExcel: refuseExcel });
  patch(Str.prototype, textMethods(danfo));
  checkArguments(frameParent, FRAME_SIGNATURES);
  checkArguments(seriesParent, SERIES_SIGNATURES);
  checkArguments(Str.prototype, TEXT_SIGNATURES);
  interceptAssignments(danfo);
  for (const { prototype } of [danfo.LabelEncoder, danfo.OneHotEncoder]) keepLabels(prototype);
  patch(Utils.prototype, {
    // the original method wrongly returns false if the first value is undefined, a bigint or a Date
    is1DArray: (values: unknown) =>
      Array.isArray(values) && (Object(values[0]) !== values[0] || values[0] instanceof Date),
  });
  const merge: Danfo['merge'] = ({ left, right, ...options }) => left['merge'](right, options);
  const files = { readCSV: csvReader(danfo, papa), toCSV, readExcel: refuseExcel, toExcel: refuseExcel };
  return {
    ...danfo,
    ...files,
    ...jsonFunctions(danfo),
    DataFrame: checkConstructor(DataFrame, 'DataFrame'),
    Series: checkConstructor(Series, 'Series'),
    Dt,
    toDateTime: (data) => new Dt(data),
    getDummies: (table, options) => table.getDummies(options as object),
    concat: createConcat(danfo),
    dateRange,
    merge,
  };
}

function keepLabels(encoder: object): void {
  for (const name of ['transform', 'inverseTransform']) {
    const original = Reflect.get(encoder, name);
    if (original)
      Reflect.set(encoder, name, function (this: unknown, data: unknown) {
        return withLabelsOf(data, original.call(this, data));
      });
  }
}

function patch(prototype: object, ...patches: object[]): void {
  for (const one of patches) Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(one));
}
