import type { Page } from 'playwright-core';

/** Waits until the explorer's count of operations no longer changes and no update is under way, and returns the text of the count. */
export async function waitForStableCount(page: Page): Promise<string> {
  await page.waitForFunction(() => / operations$/.test(document.getElementById('count')!.textContent!));
  let previous = '';
  for (;;) {
    const current = (await page.locator('#count:not([aria-busy="true"])').textContent())!;
    if (current === previous) return current;
    previous = current;
    await page.waitForTimeout(300);
  }
}

/** Drags a selection over the explorer's first chart. Returns how long the explorer took to react to each mouse move, in ms. */
export async function dragSelection(page: Page, moves: number): Promise<number[]> {
  const chart = page.locator('#overview svg .background').first();
  await chart.scrollIntoViewIfNeeded();
  const plot = (await chart.boundingBox())!;
  const y = plot.y + plot.height / 2;
  const startX = plot.x + plot.width / 2;
  await page.mouse.move(startX, y);
  await page.mouse.down();
  const timesMs: number[] = [];
  for (let move = 1; move <= moves; move++) {
    const countChange = page.evaluate(
      () =>
        new Promise<void>((done) => {
          const count = document.getElementById('count')!;
          const observer = new MutationObserver(() => {
            observer.disconnect();
            done();
          });
          observer.observe(count, { childList: true, characterData: true, subtree: true });
          setTimeout(done, 20_000);
        }),
    );
    const start = performance.now();
    await page.mouse.move(startX + move * 4, y);
    await countChange;
    timesMs.push(performance.now() - start);
  }
  await page.mouse.up();
  return timesMs;
}
