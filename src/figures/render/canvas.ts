import type { View } from 'vega';
import { loadCanvas } from './load-canvas.js';

const PT_PER_PX = 0.75;

type Size = readonly [number, number];

/** Draws a view as a PDF of one page, with embedded fonts. The same view gives the same bytes. */
export async function viewToPdf(view: View, title: string, [width, height]: Size, scale: number) {
  const { PDFDocument } = await loadCanvas();
  const name = 'dqlite-reliability';
  const document = new PDFDocument({ title, creator: name, producer: name, compressionLevel: 9 });
  // The library would round the width to the nearest point. Round it down instead, so that the figure fits into the column of a paper
  const page = document.beginPage(Math.floor(width * PT_PER_PX), height * PT_PER_PX);
  // Lets people copy negative numbers out of the PDF. Without this setting, the font Inter uses a special minus that viewers cannot copy.
  page.textRendering = 'optimizeSpeed';
  keepTextAsText(page);
  await view.toCanvas(scale * PT_PER_PX, { externalContext: page });
  document.endPage();
  return document.close();
}

/**
 * Keeps text from becoming shapes or a Type 3 font, which publishers refuse. That happens to text that is outlined, or drawn while dashes
 * are on. Figures outline a text only to clear the background behind its letters, so a filled box can take the place of the outline.
 */
function keepTextAsText(page: Page): void {
  page.strokeText = (text, x, y) => {
    const box = page.measureText(text);
    const border = page.lineWidth / 2;
    const [left, right] = [box.actualBoundingBoxLeft + border, box.actualBoundingBoxRight + border];
    const [top, bottom] = [box.actualBoundingBoxAscent + border, box.actualBoundingBoxDescent + border];
    page.save();
    page.fillStyle = page.strokeStyle;
    page.fillRect(x - left, y - top, left + right, top + bottom);
    page.restore();
  };
  const fillText = page.fillText.bind(page);
  page.fillText = (...text) => {
    const dashes = page.getLineDash();
    page.setLineDash([]);
    fillText(...text);
    page.setLineDash(dashes);
  };
}

type Page = ReturnType<import('canvas').PDFDocument['beginPage']>;

export async function viewToPng(view: View, [width, height]: Size, scale: number, dotsPerPx = 300 / 96) {
  const { createCanvas } = await loadCanvas();
  const canvas = createCanvas(Math.round(width * dotsPerPx), Math.round(height * dotsPerPx));
  await view.toCanvas(scale * dotsPerPx, { externalContext: canvas.getContext('2d') });
  return canvas.encode('png');
}
