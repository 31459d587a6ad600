/** The first steps for a new installation's operator, computed from its data and settings. */
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isOpenToNetwork, publicUrl } from '#server/settings.ts';

export interface InstallationSteps {
  /** The oldest cohort, or null if there is none. */
  cohort: string | null;
  /** Whether anyone other than this operator instructs a cohort. */
  hasInstructors: boolean;
  /** How many publishers' reports are stored. */
  reports: number;
  isOpen: boolean;
  url: string;
}

/** Returns null unless the actor is an operator, and once the installation has learners. */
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
