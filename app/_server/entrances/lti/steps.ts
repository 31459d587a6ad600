/** Decides what a launch needs next. The route, the page and every form ask here, so this is their whole policy. */
import { readCourse } from '#domain/course/read-course.ts';
import { issuerOf } from '#domain/platform/identity.ts';
import { type AssignmentLink, linksOf } from '#domain/platform/links.ts';
import { refusalToLead } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { type Launch, type LinkedCourse, staleLaunch } from './launches.ts';
import { listChoices } from './link-course.ts';
import type { Message } from './message.ts';

interface Inside {
  actor: Actor;
  course: LinkedCourse;
}

export type Arriving = Inside & { kind: 'arrive'; learns: boolean; link: AssignmentLink | undefined };

export type LaunchStep =
  | Refused
  // advance.ts takes these three by itself.
  | { kind: 'enter'; accountId: string }
  | (Inside & { kind: 'ask' })
  | Arriving
  // The rest need the person.
  | { kind: 'preview'; link: AssignmentLink | undefined }
  | { kind: 'wait' }
  | { kind: 'create-account' }
  | { kind: 'link-account'; actor: Actor }
  | { kind: 'sign-in'; why: string }
  | { kind: 'link-course'; actor: Actor }
  | (Inside & { kind: 'join' })
  | (Inside & { kind: 'choose'; links: AssignmentLink[] });

const archived = refused(
  'This course’s cohort is archived. If a new term has begun, an instructor of that cohort must click a link first.',
);
const lostLink = (advice: string) => refused(`This link’s assignment isn’t in the cohort’s course. ${advice}`);
const hasAccount =
  'You’ve already joined this cohort with an account, and your work is there. Sign in to that one. If you can’t, tell your instructor.';
const placeIsTaken = refused('Another account holds your place in this cohort. Tell your instructor.');
const foreignLink = refused(
  'This link’s assignment was removed, or is in a cohort that you don’t lead. Try another link, or let its instructor click first. A new link starts afresh.',
);

export async function nextStep(launch: Launch, actor: Actor | null): Promise<LaunchStep> {
  const { course, message, accountId } = launch;
  if (course === null && message.role !== 'instructor')
    return refused('An instructor hasn’t set this course up here yet. Come back later.');
  if (message.role === 'tester') return preview(message, course!);
  if (accountId === null) return stepToAccount(launch, actor);
  if (actor?.id !== accountId) return refused(staleLaunch);
  if (course && !(await mayStartTerm(message, course, actor))) return stepIntoCohort(launch, { actor, course });
  if (!message.link.key || (await listChoices(launch, actor)).original) return { kind: 'link-course', actor };
  return foreignLink;
}

/** A course that was reset keeps its id, so only its cohort's archiving shows that its term is over. */
const mayStartTerm = async ({ role }: Message, { cohort }: LinkedCourse, actor: Actor): Promise<boolean> =>
  cohort.archivedAt !== null && role !== 'learner' && (await refusalToLead(actor, cohort.id)) === null;

async function readLinks({ cohort }: LinkedCourse): Promise<AssignmentLink[]> {
  const openings = await database().otherWindow.findMany({ where: { cohortId: cohort.id, opens: { not: null } } });
  return linksOf(await readCourse(database(), cohort.id), cohort, openings);
}

/** Canvas's Student View needs no account, and leaves its teacher's session alone. */
async function preview({ link: { key } }: Message, course: LinkedCourse): Promise<LaunchStep> {
  if (course.cohort.archivedAt) return archived;
  const link = (await readLinks(course)).find((one) => one.key === key);
  return link || key === null ? { kind: 'preview', link } : lostLink('Learners will read the same.');
}

/**
 * The unlinked account that holds this person's row of the roster, if any. It only ever stops a second account, so an
 * address is good enough here.
 */
async function findEarlierAccount({ person, role }: Message, course: LinkedCourse | null): Promise<string | null> {
  if (course === null || role !== 'learner') return null;
  const { cohortId, id: courseId, platformId } = course;
  const listed = { platformLearners: { some: { courseId, subject: person.subject } } };
  const addressed = person.email ? [{ email: person.email, platformLearners: { none: {} } }] : [];
  const account = {
    removedAt: null,
    identities: { none: { issuer: issuerOf(platformId) } },
    memberships: { some: { cohortId, role: 'learner', offPlatform: false } },
  } as const;
  const row = await database().invitation.findFirst({ where: { cohortId, account, OR: [listed, ...addressed] } });
  return row?.accountId ?? null;
}

/** Only the platform and the subject find an account. */
async function stepToAccount({ message, course }: Launch, actor: Actor | null): Promise<LaunchStep> {
  const { issuer, subject, email } = message.person;
  const identity = await database().identity.findFirst({ where: { issuer, subject }, include: { account: true } });
  if (identity === null) {
    if (actor?.operator && message.role !== 'learner') return { kind: 'enter', accountId: actor.id };
    if (course?.cohort.archivedAt) return archived;
    const earlier = await findEarlierAccount(message, course);
    if (earlier !== null && earlier !== actor?.id) return { kind: 'sign-in', why: hasAccount };
    if (actor) return { kind: 'link-account', actor };
    if (email === null || (await database().account.count({ where: { email } })) === 0)
      return { kind: 'create-account' };
    return {
      kind: 'sign-in',
      why: `An account here already has the address ${email}. Sign in to the account that holds your work, even if its address differs. If you have none, tell the operator.`,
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
async function stepIntoCohort({ message, createdAt }: Launch, inside: Inside): Promise<LaunchStep> {
  const { actor, course } = inside;
  const { cohort } = course;
  const place = await database().membership.findFirst({ where: { cohortId: cohort.id, accountId: actor.id } });
  const role = place?.leftAt === null ? place.role : null;
  const teaches = role === 'instructor' || (actor.operator && message.role !== 'learner');
  if (role === null && !teaches) {
    if (cohort.archivedAt) return archived;
    if (message.role === 'learner')
      return (await findEarlierAccount(message, course)) ? placeIsTaken : { kind: 'join', ...inside };
    return place
      ? refused('You’re no longer in this cohort. Ask an instructor to appoint you.')
      : stepToStaff(createdAt, inside);
  }
  // A member whose consent does not include sharing would get no grades.
  if (message.role === 'learner' && !teaches && !place?.sharesSince && !cohort.archivedAt)
    return { kind: 'join', ...inside };
  const links = await readLinks(course);
  if (message.choosing) {
    if (!teaches) return refused('Only the cohort’s staff can add its assignments. Ask an instructor to appoint you.');
    return cohort.archivedAt ? archived : { kind: 'choose', links, ...inside };
  }
  const link = links.find(({ key }) => key === message.link.key);
  if (link || message.link.key === null) return { kind: 'arrive', learns: !teaches, link, ...inside };
  return lostLink(
    teaches ? 'Restore the assignment here, or choose the link’s content again.' : 'Tell your instructor.',
  );
}

/** Staff can read a secret exam's solutions, so the platform's word is not enough. */
async function stepToStaff(clickedAt: Date, inside: Inside): Promise<LaunchStep> {
  const { cohortId } = inside.course;
  const request = await database().staffRequest.findFirst({ where: { cohortId, accountId: inside.actor.id } });
  if (request?.declinedAt === null) return { kind: 'wait' };
  return request?.declinedAt && request.declinedAt >= clickedAt
    ? refused('An instructor has decided that you don’t assist in this cohort.')
    : { kind: 'ask', ...inside };
}
