import type TypeScript from 'typescript';
import { ts } from './typescript.js';

/** Rewrites `{ kind }` in a compiled cell if `kind` is from an earlier cell. tslab keeps such variables in `exports`, but misses this use. */
export function expandShorthands(script: string, locals: object): string {
  const file = ts.createSourceFile('cell.ts', script, ts.ScriptTarget.Latest);
  const candidates = shorthandsIn(file).filter(({ name }) => Object.hasOwn(locals, name.text));
  if (candidates.length === 0) return script;
  const checker = checkerOf(file);
  const undeclared = candidates.filter((node) => !checker.getShorthandAssignmentValueSymbol(node));
  let expanded = script;
  for (const { name } of undeclared.toReversed())
    expanded = `${expanded.slice(0, name.end)}: exports.${name.text}${expanded.slice(name.end)}`;
  return expanded;
}

function shorthandsIn(file: TypeScript.SourceFile): TypeScript.ShorthandPropertyAssignment[] {
  const shorthands: TypeScript.ShorthandPropertyAssignment[] = [];
  const visit = (node: TypeScript.Node): void => {
    if (ts.isShorthandPropertyAssignment(node)) shorthands.push(node);
    node.forEachChild(visit);
  };
  visit(file);
  return shorthands;
}

function checkerOf(file: TypeScript.SourceFile): TypeScript.TypeChecker {
  const options = { noLib: true, noResolve: true, types: [] };
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => file };
  return ts.createProgram([file.fileName], options, host).getTypeChecker();
}
