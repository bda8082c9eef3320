import { redactor } from '../parts/redact.js';

/** The formats of load tools are made of these words. A variable may have one as its value, as in `PROTOCOL=http`. */
const FORMAT_WORD =
  /^(read|write|insert|update|get|put|post|delete|ok|fail|failed|unknown|dropped|skipped|true|false|http|time|type|data|value|tags|metric|point|status|method|error|name|label|success|client|kind|outcome|sent|due|latency|duration|key|final)$/i;
const NUMBER = /^[\d.:+-]+$/;
/** A line of pgbench, or a field of CSV or JSON that is a number or a time. */
const MEASUREMENT =
  /(^\d+ \d+ \w+(?: \d+)+$|(?<=^|[,;\t]|": ?)"?-?\d[\d.:TZ+-]*(?: \d\d:[\d.:Z+-]+)?"?(?=$|[,;\t}]))/m;

/** Returns a function that removes secrets from whole lines of a load's file. A time that happens to have the digits of a secret stays. */
export function resultsRedactor(secrets: readonly string[]): (lines: string) => string {
  const numbers = secrets.filter((one) => NUMBER.test(one));
  const redactTexts = redactor(secrets.filter((one) => !NUMBER.test(one) && !FORMAT_WORD.test(one)));
  if (numbers.length === 0) return redactTexts;
  const redactNumbers = redactor(numbers);
  return (lines) =>
    redactTexts(lines)
      .split(MEASUREMENT)
      .map((part, i) => (i % 2 === 0 ? redactNumbers(part) : part))
      .join('');
}
