import { maxOf, minOf } from '../../../common/extremes.js';
import { MIN_FONT_PX } from '../../render/theme.js';

export function plotHeading(text: string) {
  return { text, fontSize: 9.5, offset: 6 };
}

export function noteBelow(text: string[]) {
  return {
    text,
    orient: 'bottom',
    fontSize: MIN_FONT_PX,
    fontWeight: 'normal',
    color: '$muted',
    offset: 4,
  } as const;
}

/** Returns an encoding with a legend. With `('curve', styles, 'colour')`, each row gets the colour of the style that its `curve` names. */
export function styleEncoding<Style extends { name: string }, K extends keyof Style>(
  field: string,
  styles: readonly Style[],
  property: K,
  legend: object = { title: null, symbolType: 'stroke', symbolSize: 150 },
) {
  const scale = { domain: styles.map(({ name }) => name), range: styles.map((style) => style[property]) };
  return { field, type: 'nominal', scale, legend } as const;
}

/** Returns the powers of ten that span the positive values: 1, 10 and 100 for the values 3 and 42. */
export function powersOfTen(values: readonly (number | null)[]): number[] {
  const exponents = values.filter((value) => value !== null && value > 0).map((value) => Math.log10(value!));
  const from = Math.floor(minOf(exponents));
  const to = Math.ceil(maxOf(exponents));
  return Array.from({ length: to - from + 1 }, (_, i) => 10 ** (from + i));
}

/** Returns the ticks of a logarithmic axis: the powers of ten. If fewer than three are in the domain, adds 2, 5, 20, 50 and so on. */
export function logTicks(domain: readonly number[]): number[] {
  const [min, max] = [Math.min(...domain), Math.max(...domain)];
  const ticksAt = (factors: readonly number[]) =>
    powersOfTen(domain)
      .flatMap((power) => factors.map((factor) => factor * power))
      .filter((tick) => tick >= min && tick <= max);
  const powers = ticksAt([1]);
  return powers.length > 2 ? powers : ticksAt([1, 2, 5]);
}

/** A Vega expression for the labels of an axis of shares, such as `50 %`. */
export const PERCENT_LABEL = "format(100 * datum.value, '~g') + ' %'";
