import { type OfSystem, systemOf } from '../model/system.js';
import type { Study } from '../study/configurations.js';
import type { Role } from '../study/fault-table.js';
import { type Campaign, systemsOf } from './campaign.js';

/** One system in one combination of a study's settings. It has its own baseline. */
export interface Subject extends OfSystem {
  readonly study: Study;
}

/** Returns all that the study of a campaign measures, or nothing if it has no study. */
export function subjectsOf(campaign: Pick<Campaign, 'study' | 'systems' | 'runs'>): Subject[] {
  if (!campaign.study) return [];
  const studies = campaign.study.combinations ?? [campaign.study];
  return systemsOf(campaign).flatMap(({ release, stack }) =>
    studies.map((study) => {
      const { nodes: nodeSettings } = study.design;
      return { release, stack, nodeSettings, combination: study.combination, study };
    }),
  );
}

/** The roles whose nodes have a CPU to themselves, and share it with pinned hogs. */
export function pinnedRolesOf(subject: Subject): Role[] {
  if (subject.study.without.includes('cpu-contention-pinned')) return [];
  const roles: Role[] = systemOf(subject).can('leader') ? ['leader', 'follower'] : ['node'];
  return roles.filter((role) => subject.study.design.pinned?.[role] !== undefined);
}
