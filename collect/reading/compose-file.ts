import { UserError } from '../../src/common/errors.js';

/** A Compose file is YAML too, and users who have one give it to `collect`. The error says what to type instead. */
export function refuseComposeFile(text: string, path: string): void {
  if (!/^["']?services["']?\s*:/m.test(text)) return;
  const advice = /dqlite-benchmark/.test(text)
    ? 'It starts the 2022 benchmark. The scenarios 2022/… take the place of such files, for example: npm run collect -- 2022/baseline 2022/crash-leader'
    : 'To inject faults into its services, write a short TypeScript file beside it that names the nodes and says how to read and write (collect/stacks/README.md). Then type: npm run collect -- --stack FILE.ts';
  throw new UserError(`${path} is a Compose file, not a scenario. ${advice}`);
}
