import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { findChromium } from './chromium.js';

test('the headless shell is preferred, and the full browser serves without it', (t) => {
  vi.stubEnv('CHROMIUM', undefined);
  const withBoth = fakeHost(t, { chromium: '', 'chromium-headless-shell': '' });
  assert.equal(findChromium(withBoth), `${withBoth.path}/chromium-headless-shell`);
  const withBrowser = fakeHost(t, { chromium: '' });
  assert.equal(findChromium(withBrowser), `${withBrowser.path}/chromium`);
});
