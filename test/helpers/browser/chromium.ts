import { UserError } from '../../../src/common/errors.js';
import { findChromium } from '../../../src/setup/chromium.js';
import { thisHost } from '../../../src/setup/host.js';

export function chromiumPath(): string {
  const path = findChromium(thisHost());
  if (!path) throw new UserError('Chromium was not found. To install it: npm run setup -- --for chromium');
  return path;
}
