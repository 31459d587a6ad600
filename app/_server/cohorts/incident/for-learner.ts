/** The incidents that a learner is offered, may open and may start. */
import { earnsPoints, type Choosable } from '#content/course/incident-choice.ts';
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isOwnIncident, isPersonalIncident, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { managesIncident } from '#domain/work/access/private-work.ts';
import { listStartedIncidents } from '#domain/work/writing/incidents.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOwnCohorts, listOwnMemberships } from '../cohort/own-memberships.ts';
import { selectOptionalOwnReport, type OwnReport } from './own.ts';
import { selectOptionalPersonal, type PersonalIncident } from './personal.ts';

export interface CohortOffer {
  /** Safe to show as it is. */
  name: string;
  /** `Cohort.incidents`. */
  ticked: readonly string[];
  own: readonly Choosable[];
}

/** One per open cohort of the actor. Instructors get theirs too, so they see the list as their learners do. */
export async function listOffers(actor: Actor): Promise<CohortOffer[]> {
  const cohorts = (await listOwnMemberships(actor.id)).filter(({ archived }) => !archived);
  if (cohorts.length === 0) return [];
  const rows = await database().ownIncident.findMany({
    where: { cohortId: { in: cohorts.map(({ id }) => id) } },
    select: { id: true, cohortId: true, withdrawnAt: true },
    orderBy: { id: 'asc' },
  });
  return cohorts.map(({ id, name, incidents }) => ({
    name: visibleText(name),
    ticked: incidents,
    own: rows
      .filter(({ cohortId }) => cohortId === id)
      .map((row) => ({ slug: ownSlug(row.id), withdrawn: row.withdrawnAt !== null })),
  }));
}

/** The ids of the learner's cohorts in which an analysis of this incident earns nothing. */
export const listWithoutPoints = async (actor: Actor, slug: string): Promise<string[]> =>
  (await listOwnCohorts(actor.id)).filter((cohort) => !earnsPoints(cohort, slug)).map(({ id }) => id);

export type ShownIncident =
  | { kind: 'published'; incident: Incident }
  | { kind: 'own'; report: OwnReport }
  | { kind: 'personal'; incident: PersonalIncident }
  /** The learner has left its cohort, or that is archived. The page remains, because it holds their open attempt. */
  | { kind: 'out-of-reach' };

/**
 * `slug` may be any string. A withdrawn incident is shown only to its managers, and to learners who have started it.
 */
export async function selectOptionalShown(actor: Actor, slug: string): Promise<ShownIncident | null> {
  if (isPersonalIncident(slug)) {
    const incident = await selectOptionalPersonal(actor, slug);
    return incident && { kind: 'personal', incident };
  }
  if (!isOwnIncident(slug)) {
    const incident = findIncident(slug);
    return incident ? { kind: 'published', incident } : null;
  }
  const report = await selectOptionalOwnReport(actor, slug);
  if (report?.withdrawnAt === null) return { kind: 'own', report };
  const started = (await listStartedIncidents(asViewer(actor))).includes(slug);
  if (report === null) return started ? { kind: 'out-of-reach' } : null;
  return started || (await managesIncident(asViewer(actor), slug)) ? { kind: 'own', report } : null;
}

/** Whether a new attempt may start. */
export function mayAnalyse(shown: ShownIncident | null): Decision {
  if (shown === null) return denied(missing.incident);
  switch (shown.kind) {
    case 'published':
    case 'personal':
      return allowed;
    case 'own':
      return shown.report.withdrawnAt === null
        ? allowed
        : denied('Your instructor has withdrawn this incident. Choose another one.');
    case 'out-of-reach':
      return denied('Only the cohort that set this incident can analyse it. Choose another one.');
  }
}
