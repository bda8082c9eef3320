/** This re-export is for tests in folders that are not allowed to import src/setup/ (see src/tools/tests/layers.slow.test.ts). */
export { chromiumPath } from '../../setup/chromium.js';
