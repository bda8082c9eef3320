import { Option } from 'commander';
import { describeKind, KINDS, type TestOptions } from '../../../test/runner/kinds.js';
import { examples } from '../../cli/examples.js';
import { choice, type DefineCommand, positiveInteger } from '../../cli/options.js';

export const test: DefineCommand = (program) => {
  program
    .command('test')
    .description('check links, types and lint, and run the quick tests, which need only Node')
    .argument('[parts...]', 'run only the tests whose path contains one of these, such as src/ingest')
    .option('--unit', 'run only the quick unit tests')
    .addOption(
      new Option(
        '--all',
        'run all tests but the long ones; as root, install Docker and what else they need',
      ).conflicts(['unit', 'long', 'kind', 'lint', 'stress']),
    )
    .addOption(
      new Option('--rest', 'run what --all runs, and npm test does not').conflicts([
        'unit',
        'all',
        'long',
        'kind',
        'lint',
        'stress',
      ]),
    )
    .addOption(new Option('--long', 'run all tests, also the long ones').conflicts('unit'))
    .addOption(choice('--kind <name>', 'run only the tests of this kind', KINDS).conflicts(['unit', 'long']))
    .addOption(
      new Option('--lint', 'check links, types and lint, but run no tests').conflicts(['unit', 'long']),
    )
    .addOption(
      new Option(
        '--stress <n>',
        'find tests that depend on timing: take the tests that start a real cluster, and run them n times while one core is kept busy',
      )
        .argParser(positiveInteger)
        .conflicts(['unit', 'long', 'lint']),
    )
    .addHelpText(
      'after',
      `\nKinds:${KINDS.map((kind) => `\n  ${kind.padEnd(10)} ${describeKind(kind).about}`).join('')}`,
    )
    .configureHelp(
      examples('npm test', 'npm test -- src/ingest', 'npm test -- --all', 'npm test -- --stress 20'),
    )
    .action(async (parts: string[], options: TestOptions & { lint?: true; stress?: number }) => {
      const runner = await import('../../../test/runner/run.js');
      if (options.stress) return runner.stress(options.stress, parts);
      await (options.lint ? runner.lint() : runner.test(options, parts));
    });
};
