// The fields that studies and scenarios share.

import { z } from '../../src/common/bundled/zod.js';
import { parseYaml } from '../../src/common/parse-yaml.js';
import { packagePath } from '../../src/common/paths.js';
import { readText } from '../../src/common/read-text.js';

/** Accepts a list, or a single value as a list of one. It does not use `z.union`, whose errors are less precise. */
export const oneOrMore = <T extends z.ZodType>(value: T) =>
  z.preprocess(
    (input) => (input === undefined || Array.isArray(input) ? input : [input]),
    z.array(value).min(1),
  );

export const workerCount = z.int().min(1).max(256);

export const sharedSchema = z.object({
  // without brackets, `systems: dqlite, etcd` is a single string
  systems: oneOrMore(z.string().min(1)).transform((all) => all.flatMap((text) => text.trim().split(/,\s+/))),
  trials: z.int().min(1).max(10_000),
  workers: oneOrMore(workerCount),
});

export const DEFAULT_STUDY_PATH = packagePath('collect/study.yml');

export function sharedDefaults(): z.infer<typeof sharedSchema> {
  return sharedSchema.parse(parseYaml(readText(DEFAULT_STUDY_PATH)));
}
