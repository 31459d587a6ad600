/** Takes a launch as far as it goes without its person. */
import { examOf } from '#content/course/exam.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { PlatformProblem } from '#domain/platform/problem.ts';
import { isKnown, isStartable } from '#domain/work/access/own-courses.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { enter, newFixedEnd } from '#server/people/sign-on/enter.ts';
import { currentSession, optionalActor } from '#server/requests/session/session.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { type Launch, openLaunch, unmarkBrowser } from './launches.ts';
import { refuse } from './notice.ts';
import { type Arriving, nextStep } from './steps.ts';

/** Returns where the browser goes next. */
export async function advance(id: string): Promise<string> {
  const launch = await openLaunch(id);
  if ('cause' in launch) return refuse(launch.platform, new PlatformProblem('launch', launch.cause));
  const step = await nextStep(launch, await optionalActor('open'));
  if (step.kind === 'refused') await refuse(launch.platform, new PlatformProblem('admission', step.message));
  if (step.kind === 'arrive') return arrive(launch, step);
  if (step.kind === 'enter') await signIn(launch, step.accountId);
  else if (step.kind === 'assist') await addAssistant(step.course.cohortId, step.actor.id);
  else return `/lti/${id}`;
  return advance(id);
}

/** A browser that is already in the account keeps its session, and with it any seat in an exam. */
async function signIn({ id, message: { person } }: Launch, accountId: string): Promise<void> {
  await database().launch.update({ where: { id }, data: { accountId } });
  const actor = await optionalActor('open');
  if (actor?.id !== accountId) await enter(accountId, person);
  else if (actor.operator) return;
  const identity = { accountId, issuer: person.issuer };
  await database().identity.updateMany({ where: identity, data: { suspended: false, signedOnAt: now() } });
  const session = await currentSession();
  const data = { endsBy: newFixedEnd(), ...((await ownWaysIn(accountId)).platform && { provedAt: now() }) };
  if (session) await database().session.updateMany({ where: { id: session.id, endsBy: { not: null } }, data });
}

/** Moodle calls all staff instructors, so only an instructor here can make them more. */
const addAssistant = (cohortId: string, accountId: string): Promise<void> =>
  holdCohort(cohortId, 'member', async (transaction, isOpen) => {
    const data = { cohortId, accountId, role: 'instructor', assistant: true, joinedAt: now() } as const;
    if (!isOpen || (await transaction.membership.createMany({ data, skipDuplicates: true })).count === 0) return;
    await keepChange(transaction, { kind: 'assistant-arrived', detail: {}, by: accountId, cohort: cohortId });
  });

async function arrive(launch: Launch, step: Arriving): Promise<string> {
  const { message } = launch;
  const courseId = step.course.id;
  const latest = { title: message.course.title, columnsUrl: message.course.columnsUrl ?? undefined };
  await database().platformCourse.update({ where: { id: courseId }, data: latest });
  const url = message.link.columnUrl;
  if (step.link && url) {
    const update = { title: message.link.title, assignment: step.link.assignment.id };
    const create = { courseId, url, ...update };
    await database().platformColumn.upsert({ where: { courseId_url: { courseId, url } }, create, update });
  }
  // Platforms refuse scores for their staff.
  if (step.learns && message.role === 'learner') {
    const data = { courseId, accountId: step.actor.id, subject: message.person.subject };
    await database().platformLearner.createMany({ data, skipDuplicates: true });
  }
  await unmarkBrowser(launch);
  return destinationOf(step);
}

/** A kata's address would reveal it, so a learner who must not know it yet goes to their course. */
async function destinationOf({ actor, course: { cohort }, learns, link }: Arriving): Promise<string> {
  const assignment = cohort.archivedAt ? undefined : link?.assignment;
  if (actor.seat) return '/exam';
  if (assignment === undefined) return learns ? '/' : `/cohorts/${cohort.id}`;
  if (!learns) return (assignment.supervised ? roomAddress : resultsAddress)(cohort.id, assignment.id);
  const course = (await listOwnCourses(actor.id)).find(({ enrolment }) => enrolment.cohortId === cohort.id);
  if (course && assignment.supervised)
    return isStartable(examOf(assignment, course.enrolment, now().getTime())) ? '/exam' : '/';
  return course && isKnown({ course, assignment }) ? `/katas/${assignment.kata}` : '/';
}
