const FIRST_CELL = /^\S.*?(?= {2})/;

/** Puts the parts of a table that was too wide for the terminal side by side again, so that a test can match a whole row. */
export function joinedTables(output: string): string {
  const blocks: string[][] = [];
  for (const block of output.split('\n\n')) {
    const lines = block.split('\n');
    const previous = blocks.at(-1);
    if (previous?.every((line, i) => startAlike(line, lines[i]))) {
      const rows = previous.map((line, i) => `${line}${lines[i]?.replace(FIRST_CELL, '')}`);
      blocks.splice(-1, 1, [...rows, ...lines.slice(rows.length)]);
    } else blocks.push(lines);
  }
  return blocks.map((lines) => lines.join('\n')).join('\n\n');
}

function startAlike(line: string, other = ''): boolean {
  const [cell] = FIRST_CELL.exec(line) ?? [];
  return cell !== undefined && other.startsWith(`${cell}  `);
}
