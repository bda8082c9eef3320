import type { z } from './bundled/zod.js';
import { UserError } from './errors.js';
import { requireShallow } from './nesting.js';

export function parseJson<S extends z.ZodType>(text: string, source: string, schema: S): z.output<S> {
  let content: unknown;
  try {
    content = parseLenientJson(text);
  } catch (cause) {
    throw new UserError(
      `${source}: ${cause instanceof UserError ? '' : 'not JSON: '}${(cause as Error).message}`,
      { cause },
    );
  }
  return validateJson(content, source, schema);
}

/** Validates `content` against a schema. An error names `source` and the field: `run.seed` if `parentPath` is `['run']`. */
export function validateJson<S extends z.ZodType>(
  content: unknown,
  source: string,
  schema: S,
  parentPath: readonly string[] = [],
): z.output<S> {
  const { success, data, error } = schema.safeParse(content);
  if (success) return data;
  const [issue] = error.issues;
  const path = [...parentPath, ...issue!.path].join('.');
  throw new UserError(`${source}: ${path || 'the text'}: ${issue!.message}`);
}

/** Parses JSON, and allows comments and trailing commas, because people write them. @throws UserError if it is nested too deeply */
export function parseLenientJson(text: string): unknown {
  const content = parseWithComments(text);
  requireShallow(content);
  return content;
}

function parseWithComments(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // strings may contain `//` or `,}`, so each pattern also matches whole strings, and `$1` puts them back
    const uncommented = text.replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[\s\S]*?\*\//g, '$1');
    return JSON.parse(uncommented.replace(/("(?:\\.|[^"\\])*")|,(?=\s*[}\]])/g, '$1'));
  }
}
