import { STYLE } from './page-style.js';

const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

/** Escapes a text for an HTML element or a quoted attribute. */
export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => ENTITIES[character as keyof typeof ENTITIES]);
}

/** A piece of HTML. It has its own class, because plain text must be escaped and HTML must not. */
export class Html {
  constructor(readonly text: string) {}
}

/** A template tag for HTML. It escapes interpolated text, inserts `Html` unchanged, and concatenates arrays. */
export function html(parts: TemplateStringsArray, ...values: readonly Interpolation[]): Html {
  return new Html(parts.reduce((text, part, i) => `${text}${toHtml(values[i - 1]!)}${part}`));
}

type Interpolation = Html | string | number | readonly (Html | string | number)[];

function toHtml(value: Interpolation): string {
  if (value instanceof Html) return value.text;
  return typeof value === 'object' ? value.map(toHtml).join('') : escapeHtml(String(value));
}

export function htmlPage(title: string, head: Html, body: Html, moreStyle = ''): string {
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${head}
<title>${title}</title>
<link rel="icon" href="data:,">
<style>${new Html(STYLE + moreStyle)}</style>
</head>
<body>
${body}
</body>
</html>
`.text;
}
