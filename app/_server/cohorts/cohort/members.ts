/** Adds and removes a cohort's members. A membership is never deleted, so work done during it stays reviewed. */
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { listGrading } from '#domain/change/keep-for-cohorts.ts';
import { now } from '#domain/clock.ts';
import { linkRows } from '#domain/cohort/link-rows.ts';
import { tell } from '#domain/queue.ts';
import { listMemberships, ownCourses, ownExams } from '#domain/work/access/own-courses.ts';
import { listRunningSittings } from '#domain/work/exam/sittings.ts';
import { resumeRegrades } from '#domain/work/regrade/assignment/regrades.ts';
import type { Account, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { CohortDone } from './cohorts.ts';
import { holdCohort } from './hold-cohort.ts';
import { findJoinable } from './join-code-lookup.ts';
import { refusalToLead } from './managed.ts';
import { mayBeAppointed, mayDemote, mayDismiss, mayLeadCohort, mayStepDown, type Role } from './policy.ts';
import { placeIn, readDeparting, roleIn } from './roles.ts';

/** Joins the cohort with this code, as it was typed. */
export async function joinCohort(actor: Actor, typed: string): Promise<CohortDone<{ name: string }>> {
  const cohort = await findJoinable(actor, typed);
  if (cohort.kind !== 'open') return refused(cohort.message);
  return (await enrol(cohort.id, actor)) ? { kind: 'done', name: cohort.name } : refused('This join code isn’t valid.');
}

/** Returns false if the cohort has just been archived. A present member stays what they are. */
export const enrol = (cohortId: string, learner: Pick<Actor, 'id'>): Promise<boolean> =>
  holdCohort(cohortId, 'member', async (transaction, isOpen) => {
    if (!isOpen) return false;
    await addLearner(transaction, cohortId, learner);
    await linkRows(transaction, { accountId: learner.id });
    return true;
  });

/** Adds a learner with today's consent, which every page that offers to join states. */
export async function addLearner(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  { id: accountId }: Pick<Actor, 'id'>,
): Promise<void> {
  const at = now();
  const place = { role: 'learner', assistant: false, sharesSince: at, gradesStaySince: at } as const;
  // The join date is kept, so work submitted in between counts as submitted here and its key stays hidden.
  const rejoined = await transaction.membership.updateMany({
    where: { cohortId, accountId, leftAt: { not: null } },
    data: { ...place, leftAt: null, declinedAt: null, gradesDeclinedAt: null, admittedTo: [], offPlatform: false },
  });
  if (rejoined.count > 0) {
    const kept = { by: accountId, cohort: cohortId, about: accountId };
    await keepChange(transaction, { kind: 'learner-rejoined', detail: {}, ...kept });
  } else {
    // Two tabs may join at once.
    await transaction.membership.createMany({
      data: { cohortId, accountId, joinedAt: at, ...place },
      skipDuplicates: true,
    });
  }
  await resumeRegrades(transaction, cohortId);
  await tell(transaction, { kind: 'cohort', id: cohortId });
}

/** The owner of an email address, whom an instructor must see before appointing them. */
export interface Appointee {
  name: string;
  email: string;
  /** Whether they have proved that the address is theirs. */
  confirmed: boolean;
  /** When the account was created. */
  since: Date;
  /** Whether they are a learner in this cohort, or a former one with grades. The appointment would end that. */
  learnsHere: boolean;
}

/** Refuses anyone who cannot be appointed, or who already instructs the cohort. */
export async function findAppointee(
  actor: Actor,
  cohortId: string,
  email: string,
): Promise<CohortDone<{ appointee: Appointee }>> {
  const found = await findCandidate(actor, cohortId, email);
  if (found.kind === 'refused') return found;
  const { account, role } = found;
  if (role === 'instructor')
    return refused(`${account.name} is already an instructor or assistant here. Change their role under Members.`);
  const { name, createdAt: since } = account;
  const confirmed = account.emailConfirmedAt !== null;
  const learnsHere = role === 'learner' || (await listGrading(database(), account.id)).includes(cohortId);
  return { kind: 'done', appointee: { name, email, confirmed, since, learnsHere } };
}

/** Makes the owner of this email an instructor or an assistant, even if they are now the other. */
export async function appointInstructor(
  actor: Actor,
  cohortId: string,
  email: string,
  assistant = false,
): Promise<CohortDone> {
  const found = await findCandidate(actor, cohortId, email);
  if (found.kind === 'refused') return found;
  const { account } = found;
  return holdCohort(cohortId, 'grades', async (transaction) => {
    const own = await placeIn(cohortId, actor.id, transaction);
    const member = await readDeparting(cohortId, account.id, transaction);
    const decision = assistant ? mayDemote(actor, own, member) : mayLeadCohort(actor, own);
    if (decision.kind === 'denied') return refused(decision.message);
    if (member.place?.role === 'instructor' && member.place.assistant === assistant) return { kind: 'done' };
    // The room lists no instructors, so nobody could grant them minutes or admit their browser.
    if ((await listRunningSittings(asCohort(cohortId, transaction))).some((one) => one.accountId === account.id))
      return refused(`${account.name} is sitting an exam in this cohort. Appoint them once it ends.`);
    await transaction.membership.upsert({
      where: { cohortId_accountId: { cohortId, accountId: account.id } },
      create: { cohortId, accountId: account.id, role: 'instructor', assistant, joinedAt: now() },
      update: { role: 'instructor', assistant, leftAt: null },
    });
    const kept = { by: actor.id, cohort: cohortId, about: account.id };
    await keepChange(transaction, { kind: 'instructor-appointed', detail: { assistant }, ...kept });
    return { kind: 'done' };
  });
}

async function findCandidate(
  actor: Actor,
  cohortId: string,
  email: string,
): Promise<CohortDone<{ account: Account; role: Role }>> {
  const refusal = await refusalToLead(actor, cohortId);
  if (refusal) return refusal;
  const account = await database().account.findUnique({ where: { email, removedAt: null } });
  if (account === null) return refused('No account uses this email. Ask them to create an account first.');
  const role = await roleIn(cohortId, account.id);
  const decision = mayBeAppointed(account, mailIsOn());
  if (decision.kind === 'denied' && role !== 'instructor') return refused(decision.message);
  return { kind: 'done', account, role };
}

/** Removes the actor as a learner. Their consent decides what stays with the cohort (domain/work/access/sharing.ts). */
export const leaveCohort = (actor: Actor, cohortId: string): Promise<CohortDone> =>
  holdCohort(cohortId, 'member', async (transaction) => {
    const memberships = await listMemberships(asViewer(actor, transaction));
    const courses = ownCourses(memberships.filter(({ id }) => id === cohortId.toLowerCase()));
    // Otherwise they could leave, read the solutions, rejoin and start.
    if (ownExams(courses, now().getTime()).some(({ state }) => state.kind === 'due'))
      return refused('This cohort’s exam is open. You can leave once you have sat it or it has closed.');
    const { count } = await transaction.membership.updateMany({
      where: { cohortId, accountId: actor.id, role: 'learner', leftAt: null },
      data: { leftAt: now() },
    });
    if (count === 0) return refused('You aren’t in this cohort.');
    const kept = { by: actor.id, cohort: cohortId, about: actor.id };
    await keepChange(transaction, { kind: 'learner-left', detail: {}, ...kept });
    return { kind: 'done' };
  });

/** Stops instructing a cohort. */
export const stepDown = (actor: Actor, cohortId: string): Promise<CohortDone> =>
  holdCohort(cohortId, 'whole', async (transaction) => {
    const decision = mayStepDown(await readDeparting(cohortId, actor.id, transaction));
    if (decision.kind === 'denied') return refused(decision.message);
    await end(transaction, cohortId, actor.id);
    const kept = { by: actor.id, cohort: cohortId, about: actor.id };
    await keepChange(transaction, { kind: 'instructor-left', detail: {}, ...kept });
    return { kind: 'done' };
  });

/** Dismisses a learner or another instructor. A learner's submitted work stays with the cohort, as if they had left. */
export const dismissMember = (actor: Actor, cohortId: string, accountId: string): Promise<CohortDone> =>
  holdCohort(cohortId, 'whole', async (transaction) => {
    const member = await readDeparting(cohortId, accountId, transaction);
    const decision = mayDismiss(actor, await placeIn(cohortId, actor.id, transaction), member);
    if (decision.kind === 'denied') return refused(decision.message);
    await end(transaction, cohortId, accountId, { offPlatform: true });
    const kind = member.place!.role === 'learner' ? 'learner-dismissed' : 'instructor-dismissed';
    await keepChange(transaction, { kind, detail: {}, by: actor.id, cohort: cohortId, about: accountId });
    return { kind: 'done' };
  });

async function end(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  accountId: string,
  also: Prisma.MembershipUpdateInput = {},
): Promise<void> {
  await transaction.membership.update({
    where: { cohortId_accountId: { cohortId, accountId } },
    data: { leftAt: now(), ...also },
  });
}
