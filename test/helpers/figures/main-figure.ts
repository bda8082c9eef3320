import assert from 'node:assert/strict';
import { mainFigureNames } from '../../../src/figures/output/main-figure.js';
import { type DrawnFigure, drawScene } from './scene.js';

/** Draws the figure that a reader sees first. */
export async function mainFigure(data: Parameters<typeof drawScene>[0]): Promise<DrawnFigure> {
  for (const name of await mainFigureNames(data)) {
    const figure = await drawScene(data, name);
    if (figure) return figure;
  }
  return assert.fail('no main figure');
}
