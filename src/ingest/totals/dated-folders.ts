// Recognizes folders that are named only by a date or a time.

const YEAR = /20[0-3]\d/.source;
const DATE = `${YEAR}([-_.]?)(0[1-9]|1[0-2])\\1(0[1-9]|[12]\\d|3[01])`;
const CLOCK = /([01]\d|2[0-3])[-_.:h]?[0-5]\d([-_.:m]?[0-5]\d([-_.,]?\d+)?s?)?(Z|[-+]\d\d:?\d\d)?/.source;

const DAY_FIRST = `[0-3]\\d([-_.])[0-3]\\d\\1(${YEAR})`;
const ONLY_DATES = [new RegExp(`^${DATE}$`), new RegExp(`^${DAY_FIRST}$`)];
const ONLY_TIME = /^([01]\d|2[0-3])([-:])[0-5]\d\2[0-5]\d$/;

const DATES_AND_TIMES = [
  new RegExp(`^${DATE}([-_T .]{0,2}${CLOCK})?$`),
  new RegExp(`^${DAY_FIRST}([-_ ]${CLOCK})?$`),
  ONLY_TIME,
  /^1[5-9]\d{8}(\d{3})?$/, // Unix time in s or ms
];

/** A size in bytes, such as 1610612736, has as many digits as a Unix time. */
const MIB = 2 ** 20;

const looksDated = (folder: string): boolean =>
  DATES_AND_TIMES.some((form) => form.test(folder)) && Number(folder) % MIB !== 0;

const formOf = (folder: string, level: number): string => `${level} ${folder.replace(/\d/g, '0')}`;

/** Returns a test for the folders in these paths. 10-45-45 is no time if 50-25-25 is at the same level. */
export function datedAmong(paths: readonly string[][]): (folder: string, level: number) => boolean {
  const otherForms = new Set(
    paths.flatMap((path) =>
      path.flatMap((folder, level) => (looksDated(folder) ? [] : formOf(folder, level))),
    ),
  );
  return (folder, level) => !otherForms.has(formOf(folder, level));
}

/** Whether a folder has a date without a time of day, which may also be a version. The next folder may have the time. */
export const isOnlyDate = (folder: string, next = ''): boolean =>
  ONLY_DATES.some((form) => form.test(folder)) && !ONLY_TIME.test(next);
