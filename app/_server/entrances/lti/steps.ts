/** Decides what a launch needs next. The route, the page and every form ask here, so this is their whole policy. */
import { readCourse } from '#domain/course/read-course.ts';
import { type AssignmentLink, linksOf } from '#domain/platform/links.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { type Launch, type LinkedCourse, staleLaunch } from './launches.ts';
import { listChoices } from './link-course.ts';

interface Inside {
  actor: Actor;
  course: LinkedCourse;
}

export type Arriving = Inside & { kind: 'arrive'; learns: boolean; link: AssignmentLink | undefined };

export type LaunchStep =
  | Refused
  // advance.ts takes these three by itself.
  | { kind: 'enter'; accountId: string }
  | (Inside & { kind: 'assist' })
  | Arriving
  // The rest need the person.
  | { kind: 'create-account' }
  | { kind: 'link-account'; actor: Actor }
  | { kind: 'sign-in'; why: string }
  | { kind: 'link-course'; actor: Actor }
  | (Inside & { kind: 'join' })
  | (Inside & { kind: 'choose'; links: AssignmentLink[] });

const archived = refused('This course’s cohort is archived.');
const foreignLink = refused(
  'This link’s assignment was removed, or is in a cohort that you don’t lead. Try another link, or let its instructor click first. A new link starts afresh.',
);

export async function nextStep(launch: Launch, actor: Actor | null): Promise<LaunchStep> {
  const { course, message, accountId } = launch;
  if (course === null && message.role !== 'instructor')
    return refused('An instructor hasn’t set this course up here yet. Come back later.');
  if (accountId === null) return stepToAccount(launch, actor);
  if (actor?.id !== accountId) return refused(staleLaunch);
  if (course) return stepIntoCohort(launch, { actor, course });
  return message.link.key && !(await listChoices(launch, actor)).original
    ? foreignLink
    : { kind: 'link-course', actor };
}

/** Only the platform and the subject find an account. */
async function stepToAccount({ message, course }: Launch, actor: Actor | null): Promise<LaunchStep> {
  const { issuer, subject, email } = message.person;
  const identity = await database().identity.findFirst({ where: { issuer, subject }, include: { account: true } });
  if (identity === null) {
    if (actor?.operator && message.role !== 'learner') return { kind: 'enter', accountId: actor.id };
    if (course?.cohort.archivedAt) return archived;
    if (actor) return { kind: 'link-account', actor };
    if (email === null || (await database().account.count({ where: { email } })) === 0)
      return { kind: 'create-account' };
    return {
      kind: 'sign-in',
      why: `An account here already has the address ${email}. If it isn’t yours, tell the operator.`,
    };
  }
  const { id, operator, removedAt } = identity.account;
  if (removedAt) return refused('Your account here was removed. Ask the operator to restore it.');
  if (actor?.id === id || !(operator || identity.suspended)) return { kind: 'enter', accountId: id };
  // A platform's administrator can launch as anybody, and the token does not say so.
  const why = operator ? 'A platform never signs an operator in.' : 'After a new password, you must sign in once.';
  return { kind: 'sign-in', why };
}

/** The platform's role counts only for a newcomer, so a launch neither promotes nor demotes a member. */
async function stepIntoCohort({ message }: Launch, inside: Inside): Promise<LaunchStep> {
  const { actor, course } = inside;
  const { cohort } = course;
  const place = await database().membership.findFirst({ where: { cohortId: cohort.id, accountId: actor.id } });
  const role = place?.leftAt === null ? place.role : null;
  const teaches = role === 'instructor' || (actor.operator && message.role !== 'learner');
  if (role === null && !teaches) {
    if (cohort.archivedAt) return archived;
    if (message.role === 'learner') return { kind: 'join', ...inside };
    return place
      ? refused('You’re no longer in this cohort. Ask an instructor to appoint you.')
      : { kind: 'assist', ...inside };
  }
  // A member whose consent does not include sharing would get no grades.
  if (message.role === 'learner' && !teaches && !place?.sharesSince && !cohort.archivedAt)
    return { kind: 'join', ...inside };
  const openings = await database().otherWindow.findMany({ where: { cohortId: cohort.id, opens: { not: null } } });
  const links = linksOf(await readCourse(database(), cohort.id), cohort, openings);
  if (message.choosing) {
    if (!teaches) return refused('Only the cohort’s staff can add its assignments. Ask an instructor to appoint you.');
    return cohort.archivedAt ? archived : { kind: 'choose', links, ...inside };
  }
  const link = links.find(({ key }) => key === message.link.key);
  if (link || message.link.key === null) return { kind: 'arrive', learns: !teaches, link, ...inside };
  const advice = teaches ? 'Restore the assignment here, or choose the link’s content again.' : 'Tell your instructor.';
  return refused(`This link’s assignment isn’t in the cohort’s course. ${advice}`);
}
