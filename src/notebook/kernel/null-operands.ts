// Finds where a cell computes with a column that has nulls, which JavaScript would take for 0.
// tslab compiles without `strictNullChecks`, and with it much ordinary code would fail. So this is a check of its own.

import { resolve } from 'node:path';
import type TypeScript from 'typescript';
import { NUMBER_OR_NULL } from '../data/declarations.js';
import { ts } from './typescript.js';

const OPTIONS: TypeScript.CompilerOptions = {
  strictNullChecks: true,
  target: ts.ScriptTarget.ES2022,
  lib: ['lib.es2022.d.ts'],
  moduleResolution: ts.ModuleResolutionKind.Node10,
  types: [],
};

const OPERATOR = /^([-+*/%<>]|\*\*)=?$/;

/** The compiler's libraries and this package's types, which take a second to parse. */
const parsedFiles = new Map<string, TypeScript.SourceFile | undefined>();

export const hasArithmetic = (source: string): boolean => operandsIn(parse(source)).length > 0;

/** Returns an error for each such operand. `declarations` has the types of the earlier cells and of this cell's queries. */
export function nullOperands(source: string, declarations: string): string[] {
  if (!declarations.includes(`: ${NUMBER_OR_NULL}`) || !hasArithmetic(source)) return [];
  // of two declarations of a name, the first counts
  const cell = parse(`${source}\n;${declarations}\nexport {};`);
  const checker = checkerOf(cell);
  const joinsText = ({ parent }: TypeScript.Node) =>
    Boolean(checker.getTypeAtLocation(parent).flags & ts.TypeFlags.StringLike);
  return operandsIn(cell)
    .filter((operand) => !joinsText(operand))
    .filter((operand) => checker.getTypeAtLocation(operand).aliasSymbol?.name === NUMBER_OR_NULL)
    .map((operand) => {
      const { line, character } = cell.getLineAndCharacterOfPosition(operand.getStart());
      const text = operand.getText();
      return `${line + 1}:${character + 1} - ${text} is null in some rows, which JavaScript takes for 0. Compute in SQL or in a frame, or write ${text}! where it cannot be null`;
    });
}

function parse(code: string): TypeScript.SourceFile {
  const path = resolve('cell.ts').replaceAll('\\', '/');
  return ts.createSourceFile(path, code, ts.ScriptTarget.ES2022, true);
}

function operandsIn(node: TypeScript.Node): TypeScript.Node[] {
  const operands: TypeScript.Node[] = [];
  if (ts.isBinaryExpression(node) && OPERATOR.test(node.operatorToken.getText()))
    operands.push(node.left, node.right);
  if (ts.isCallExpression(node) && /^Math\.\w+$/.test(node.expression.getText()))
    operands.push(...node.arguments);
  node.forEachChild((child) => void operands.push(...operandsIn(child)));
  return operands;
}

function checkerOf(cell: TypeScript.SourceFile): TypeScript.TypeChecker {
  const host = ts.createCompilerHost(OPTIONS);
  const { getSourceFile } = host;
  host.getSourceFile = (path, version) => {
    if (path === cell.fileName) return cell;
    if (!parsedFiles.has(path)) parsedFiles.set(path, getSourceFile(path, version));
    return parsedFiles.get(path);
  };
  return ts.createProgram([cell.fileName], OPTIONS, host).getTypeChecker();
}
