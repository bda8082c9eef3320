import { type Reader, type Tool, WHOLE_LINES } from './tool.js';

const RUN = /^(RUN\t|[^\t]*\t[^\t]*\tRUN\t)/;
/** The number of fields before the times differs between versions, and up to 2.1 two more times stand between the start and the end. */
const TIMES = String.raw`\t(\d{13})\t(?:\d{13}\t\d{13}\t)?(\d{13})\t(OK|KO)(?:\t([^\t]*)|$)`;
/** The first bytes of the binary log: a 0, the length of the version, and the version. */
const BINARY = /^\0{4}[^\0]3\.\d+\./;

const readText: Reader = ({ lines, bytes }, { values }) => {
  if (BINARY.test(bytes.toString('latin1', 0, 16)))
    return {
      refusal:
        'is the binary log that newer versions of Gatling write. Only the text of versions up to 3.11 is read',
      isOfTool: true,
    };
  if (!RUN.test(lines.find((line) => !line.startsWith('ASSERTION\t')) ?? '')) return undefined;
  const part = (group: number) => `nullif(trim(regexp_extract(c0, '${TIMES}', ${group})), '')`;
  return {
    tool: 'Gatling',
    source: WHOLE_LINES,
    // a line GROUP sums up requests
    isRequest: `(starts_with(c0, 'REQUEST\t') OR split_part(c0, '\t', 3) = 'REQUEST' AND split_part(c0, '\t', 1) NOT IN ('RUN', 'USER', 'GROUP'))`,
    fields: {
      start: { label: 'start', sql: part(1), unit: 'ms', isLarge: true },
      end: { label: 'end', sql: part(2), unit: 'ms', isLarge: true },
      outcome: { label: 'status', sql: part(3) },
      error: { label: 'message', sql: `if(${part(3)} = 'KO', ${part(4)}, NULL)` },
    },
    values: { fail: values.fail },
    wholeLine: new RegExp(`${TIMES}|^(?!.*REQUEST\t)`),
    notes: [],
  };
};

export const gatling: Tool = {
  name: 'Gatling',
  runWith: 'its file `simulation.log`, up to version 3.11',
  mind: 'Each redirect is a request. Groups are left out',
  readers: [readText],
};
