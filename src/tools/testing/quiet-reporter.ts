import { DefaultReporter, type TestModule } from 'vitest/node';

/** Prints failures with their output, and the totals. Unlike vitest's own `minimal`, it shows progress on a terminal. */
export default class QuietReporter extends DefaultReporter {
  constructor() {
    super({ silent: 'passed-only' });
  }

  protected override printTestModule(testModule: TestModule): void {
    if (testModule.state() === 'failed') super.printTestModule(testModule);
  }
}
