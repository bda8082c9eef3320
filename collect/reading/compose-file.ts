import { UserError } from '../../src/common/errors.js';

/** A Compose file is YAML too, and users who have one give it to `collect`. The error says what to type instead. */
export function refuseComposeFile(text: string, path: string): void {
  if (!/^["']?services["']?\s*:/m.test(text)) return;
  const of2022 = /dqlite/i.test(text)
    ? 'If it is one of the 2022 evaluation, a scenario in 2022/ does the same, for example: npm run collect -- 2022/crash-leader\n'
    : '';
  throw new UserError(
    `${path} is a Compose file, not a scenario. ${of2022}To inject faults into your own services, write a short TypeScript file beside it that names the nodes and says how to read and write (docs/stacks.md). Then type: npm run collect -- --stack FILE.ts`,
  );
}
