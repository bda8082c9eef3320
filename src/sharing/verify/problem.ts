import { type Duck, runSql } from '../../dataset/duck.js';

export interface Problem {
  file: string;
  /** The number of the row, from 1, without the header. */
  row?: number;
  column?: string;
  problem: string;
}

/** SQL that finds errors in a file. It returns the fields of {@link Problem}, except `file`. */
export interface Check {
  file: string;
  sql: string;
}

/** Returns the first five problems that a check finds. If its query fails, the problem is that the file cannot be read. */
export async function runCheck(duck: Duck, { file, sql }: Check): Promise<Problem[]> {
  try {
    const firstProblems = `FROM (${sql}) WHERE row IS NOT NULL ORDER BY row LIMIT 5`;
    const rows = await runSql<Omit<Problem, 'file'>>(duck, firstProblems);
    return rows.map((one) => ({ file, ...one, row: Number(one.row) }));
  } catch (error) {
    return [{ file, problem: `cannot be read: ${(error as Error).message.split('\n')[0]}` }];
  }
}

export function describeProblems(problems: readonly Problem[]): string {
  const lines = problems.slice(0, 20).map(({ file, row, column, problem }) => {
    const place = [file, row === undefined ? '' : `row ${row}`, column ? `column ${column}` : ''];
    return `${place.filter(Boolean).join(', ')}: ${problem}`;
  });
  if (problems.length > 20) lines.push(`… and ${problems.length - 20} more`);
  return lines.join('\n');
}
