/** This re-export is for tests in folders that are not allowed to import src/setup/ (see test/project/layers.slow.test.ts). */
export { chromiumPath } from '../../../src/setup/chromium.js';
