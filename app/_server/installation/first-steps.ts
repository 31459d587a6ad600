/** What the operator of a new installation does first, computed from its records and settings. */
import type { Actor } from '../account/actor.ts';
import { database } from '../database.ts';
import { isOpenToNetwork, publicUrl } from '../settings.ts';

export interface InstallationSteps {
  /** The cohort that was made first; null where there is none. */
  cohort: string | null;
  /** Somebody besides the operator who asks instructs one. */
  hasInstructors: boolean;
  /** How many publishers' reports are stored. */
  reports: number;
  isOpen: boolean;
  url: string;
}

/** Null for everybody but an operator, and once people learn here. */
export async function selectInstallationSteps(actor: Actor): Promise<InstallationSteps | null> {
  if (!actor.operator) return null;
  const real = { cohort: { demo: false }, leftAt: null };
  const [cohort, learner, instructor] = await Promise.all([
    database().cohort.findFirst({ where: { demo: false }, orderBy: { id: 'asc' }, select: { id: true } }),
    database().membership.findFirst({ where: { ...real, role: 'learner' }, select: { cohortId: true } }),
    database().membership.findFirst({
      where: { ...real, role: 'instructor', accountId: { not: actor.id } },
      select: { cohortId: true },
    }),
  ]);
  if (learner !== null) return null;
  return {
    cohort: cohort?.id ?? null,
    hasInstructors: instructor !== null,
    reports: await database().publisherText.count(),
    isOpen: isOpenToNetwork(),
    url: publicUrl(),
  };
}
