import { appendFileSync } from 'node:fs';
import { DefaultReporter, type TestModule } from 'vitest/node';
import { FAILURES_ENV } from './failures.js';

/** Prints failures with their output, and the totals. Unlike vitest's own `minimal`, it shows progress on a terminal. */
export default class QuietReporter extends DefaultReporter {
  constructor() {
    super({ silent: 'passed-only' });
  }

  protected override printTestModule(testModule: TestModule): void {
    if (testModule.state() !== 'failed') return;
    super.printTestModule(testModule);
    const list = process.env[FAILURES_ENV];
    if (list) appendFileSync(list, describeFailures(testModule));
  }
}

function describeFailures(testModule: TestModule): string {
  const tests = [...testModule.children.allTests('failed')].map((test) => ({
    name: test.fullName,
    errors: test.result().errors,
  }));
  const failures = tests.length > 0 ? tests : [{ name: 'outside of its tests', errors: testModule.errors() }];
  const lines = failures.map(
    ({ name, errors }) =>
      `  ${testModule.relativeModuleId}: ${name}: ${errors?.[0]?.message.split('\n')[0]?.slice(0, 120)}\n`,
  );
  return lines.join('');
}
