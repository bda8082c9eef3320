// Recognizes folders that are named only by a date or a time. They hold trials.

const YEAR = /20[0-3]\d/.source;
const DATE = `${YEAR}([-_.]?)(0[1-9]|1[0-2])\\1(0[1-9]|[12]\\d|3[01])`;
const CLOCK = /([01]\d|2[0-3])[-_.:h]?[0-5]\d([-_.:m]?[0-5]\d([-_.,]?\d+)?s?)?(Z|[-+]\d\d:?\d\d)?/.source;

const DATES_AND_TIMES = [
  new RegExp(`^${DATE}([-_T .]{0,2}${CLOCK})?$`),
  new RegExp(`^[0-3]\\d([-_.])[0-3]\\d\\1(${YEAR})([-_ ]${CLOCK})?$`),
  /^([01]\d|2[0-3])([:h][0-5]\d|[-_:h][0-5]\d[-_:m][0-5]\ds?)$/,
];

/** HHMMSS, or Unix time in s or ms. A swept number, such as 102400, may look the same. */
const TIME_AS_NUMBER = /^(([01]\d|2[0-3])[0-5]\d[0-5]\d|1[5-9]\d{8}(\d{3})?)$/;

function areTimes(numbers: readonly string[]): boolean {
  const isRound = (text: string) => /00$/.test(text.slice(0, 10)) || Number(text) % 1024 === 0;
  return numbers.every((text) => TIME_AS_NUMBER.test(text)) && !numbers.every(isRound);
}

/** @param paths each as the names of its folders */
export function datedFoldersIn(paths: readonly string[][]): Set<string> {
  const depth = paths.reduce((most, { length }) => Math.max(most, length), 0);
  const dated = paths.flat().filter((name) => DATES_AND_TIMES.some((form) => form.test(name)));
  const numbersByLevel = Array.from({ length: depth }, (_, level) =>
    paths.map((names) => names[level] ?? '').filter((name) => /^\d+$/.test(name)),
  );
  return new Set([...dated, ...numbersByLevel.filter(areTimes).flat()]);
}
