/** JMeter itself knows the row of a transaction controller by this beginning of its message. */
export const TRANSACTION = 'Number of samples in transaction';

/** The columns of JMeter's CSV, with the attributes that have them in its XML. */
export const XML_COLUMNS = {
  timeStamp: { attribute: 'ts', example: '1700000000000' },
  elapsed: { attribute: 't', example: '1' },
  label: { attribute: 'lb', example: 'Home' },
  responseCode: { attribute: 'rc', example: '200' },
  responseMessage: { attribute: 'rm', example: 'OK' },
  threadName: { attribute: 'tn', example: 'Thread Group 1-1' },
  success: { attribute: 's', example: 'true' },
} as const;

/** JMeter escapes `<`, `>` and `"` in all values and texts, so each `<` begins a tag. */
const SAMPLE_OR_LINE_END = /<(\/?)(?:httpSample|sample)\b([^>]*?)(\/?)>|\n/g;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Turns the samples into rows of CSV. A sample within another is a part of that request, unless the other is a transaction. */
export async function* rowsOfXml(chunks: AsyncIterable<string>): AsyncIterable<string> {
  /** For each open sample, whether those within it are requests. */
  const open: boolean[] = [];
  let [heldBack, isLineEnded] = ['', false];
  const rewrite = (whole: string, isEnd: string, attributes: string, isEmpty: string): string => {
    if (whole === '\n') {
      const text = isLineEnded ? '' : whole;
      isLineEnded = false;
      return text;
    }
    if (isEnd) {
      open.pop();
      return '';
    }
    const values = new Map(
      [...attributes.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, unescaped(value!)]),
    );
    const isRow = open.every(Boolean);
    if (!isEmpty) open.push(values.get('rm')?.startsWith(TRANSACTION) ?? false);
    if (!isRow) return '';
    isLineEnded = true;
    const cells = Object.values(XML_COLUMNS).map(({ attribute }) => values.get(attribute) ?? '');
    return `${cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(',')}\n`;
  };
  for await (const chunk of chunks) {
    const text = heldBack + chunk;
    const whole = text.lastIndexOf('<') > text.lastIndexOf('>') ? text.lastIndexOf('<') : text.length;
    heldBack = text.slice(whole);
    const found = [...text.slice(0, whole).matchAll(SAMPLE_OR_LINE_END)];
    yield found
      .map(([all, isEnd = '', attributes = '', isEmpty = '']) => rewrite(all, isEnd, attributes, isEmpty))
      .join('');
  }
}

function unescaped(value: string): string {
  return value.replace(/&(#x?)?(\w+);|\s/g, (whole, number: string | undefined, name: string | undefined) => {
    if (!name) return ' ';
    const code = number && Number.parseInt(name, number === '#x' ? 16 : 10);
    return typeof code === 'number'
      ? code > 31 && code <= 0x10ffff
        ? String.fromCodePoint(code)
        : ' '
      : (ENTITIES[name] ?? whole);
  });
}
