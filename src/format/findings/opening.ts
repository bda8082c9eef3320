// The main result of a dataset, with which every page and the terminal begin.

import type { Dataset } from '../../dataset/open.js';
import { writtenSummaryOf } from '../../dataset/written-summary.js';
import type { Finding } from '../../results/findings/finding.js';
import { findingsOf } from '../../results/findings/findings.js';
import { roleResults } from '../../results/findings/slowdowns.js';
import { subjectByRun } from '../../results/findings/subjects.js';
import { listAll } from '../setup/values.js';
import { remarksOnLeader, remarksOnSteps } from './course.js';
import {
  caveatsOn,
  remarksOnOutage,
  remarksOnRole,
  remarksOnSharedDisk,
  remarksOnThroughput,
  remarksOnUnhealthy,
} from './remarks.js';
import { briefly, statementOf } from './statements.js';
import { type SubjectWords, subjectWords } from './subjects.js';
import type { Tile } from './tile.js';

export type { Tile };

export interface Opening {
  /** As the dataset's author wrote it. */
  summary?: string;
  tiles: Tile[];
  remarks: string[];
  /** All of it, as sentences. */
  text: string;
}

const MAX_FINDINGS = 3;

/** @param relabel renames systems and faults */
export async function openingOf(data: Dataset, relabel = (text: string) => text): Promise<Opening> {
  const written = await writtenSummaryOf(data);
  const summary = written && relabel(written);
  const findings = await findingsOf(data);
  const words = subjectWords([...new Set((await subjectByRun(data)).values())], relabel);
  const shown = findings.slice(0, MAX_FINDINGS).map((finding) => statementOf(finding, words));

  const roles = await roleResults(data);
  const subjects = findings.slice(0, MAX_FINDINGS).map(({ configuration }) => configuration);
  const remarks = [
    ...new Set(findings.slice(0, MAX_FINDINGS).flatMap((finding) => caveatsOn(finding, words))),
    ...(await remarksOnSteps(data, subjects, words)),
    ...(await remarksOnLeader(data, subjects, words)),
    ...roles.flatMap((role) => remarksOnUnhealthy(role, words)),
    ...roles.flatMap((role) => remarksOnSharedDisk(role, words)),
  ];
  const others = findings.slice(MAX_FINDINGS).map((finding) => briefly(finding, words));
  if (others.length > 0) remarks.push(`Also found: ${listAll(others)}.`);
  else remarks.push(...(await whyNoOthers(data, findings, words)));

  const sentences = [
    summary?.replace(/[\p{L}\d]$/u, '$&.'),
    ...shown.map(({ sentence }) => sentence),
    ...remarks,
  ];
  const tiles = shown.map(({ sentence: _, ...tile }) => tile);
  return { summary, tiles, remarks, text: sentences.filter(Boolean).join(' ') };
}

async function whyNoOthers(
  data: Dataset,
  findings: readonly Finding[],
  words: SubjectWords,
): Promise<string[]> {
  // beside a drop, a mean that hides it must not call the fault harmless
  const hasDrop = findings.some(({ type }) => type === 'drop');
  const ofRoles = hasDrop ? [] : (await roleResults(data)).flatMap((result) => remarksOnRole(result, words));
  const hasSharedDisk = (await roleResults(data)).some(({ objections }) => objections.has('shared disk'));
  const hasNothing = findings.length + ofRoles.length === 0 && !hasSharedDisk;
  const hasOutage = findings.some(({ type }) => type === 'outage' || type === 'no-recovery');
  return [
    ...ofRoles,
    ...(hasOutage ? [] : await remarksOnOutage(data, words, hasNothing)),
    ...(hasNothing ? await remarksOnThroughput(data, words) : []),
  ];
}
