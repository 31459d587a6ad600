/** Takes a launch as far as it goes without its person. */
import { examOf } from '#content/course/exam.ts';
import { now } from '#domain/clock.ts';
import { placeLearners } from '#domain/platform/class-list/place-learners.ts';
import { passOver } from '#domain/platform/pass-over.ts';
import { PlatformProblem } from '#domain/platform/problem.ts';
import { isKnown, isStartable } from '#domain/work/access/own-courses.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { askToAssist } from '#server/cohorts/linked/staff-requests.ts';
import { database } from '#server/database.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { enter, newFixedEnd } from '#server/people/sign-on/enter.ts';
import { currentSession, optionalActor } from '#server/requests/session/session.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { type Launch, type LinkedCourse, openLaunch, unmarkBrowser } from './launches.ts';
import { courseDetails } from './link-course.ts';
import { refuse } from './notice.ts';
import { type Arriving, nextStep } from './steps.ts';

/** Returns where the browser goes next. */
export async function advance(id: string): Promise<string> {
  const launch = await openLaunch(id);
  if ('cause' in launch) return refuse(launch.platform, new PlatformProblem('launch', launch.cause));
  const step = await nextStep(launch, await optionalActor('open'));
  const { course, message } = launch;
  // Moodle lists a non-editing teacher as a learner.
  if (course && message.role !== 'learner') await unlistStaff(course, message.person.subject);
  if (step.kind === 'refused') await refuse(launch.platform, new PlatformProblem('admission', step.message));
  if (step.kind === 'arrive') return arrive(launch, step);
  if (step.kind === 'enter') await signIn(launch, step.accountId);
  else if (step.kind === 'ask') await askToAssist(step.course.cohortId, step.actor.id);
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

const unlistStaff = (course: LinkedCourse, subject: string): Promise<void> =>
  database().$transaction(async (transaction) => {
    const platformLearners = { some: { courseId: course.id, subject }, every: { courseId: course.id } };
    await transaction.invitation.deleteMany({ where: { accountId: null, platformLearners } });
    await passOver(transaction, course.id, subject, course.platformId);
  });

async function arrive(launch: Launch, step: Arriving): Promise<string> {
  const { message } = launch;
  const courseId = step.course.id;
  await database().platformCourse.update({ where: { id: courseId }, data: courseDetails(message) });
  const url = message.link.columnUrl;
  if (step.link && url) {
    const update = { title: message.link.title, assignment: step.link.assignment.id };
    const create = { courseId, url, ...update };
    await database().platformColumn.upsert({ where: { courseId_url: { courseId, url } }, create, update });
  }
  // Platforms refuse scores for their staff.
  if (step.learns && message.role === 'learner') await listLearner(step.course, message.person.subject);
  await unmarkBrowser(launch);
  return destinationOf(step);
}

/** A click proves that they are a student now. If the class list does not say so yet, the next round asks for it again. */
async function listLearner({ id: courseId, cohortId }: LinkedCourse, subject: string): Promise<void> {
  await database().platformLearner.createMany({ data: { courseId, subject }, skipDuplicates: true });
  await placeLearners(database(), cohortId, subject);
  const refusedForGood = { learner: { courseId, subject }, dueAt: null };
  await database().score.updateMany({ where: refusedForGood, data: { dueAt: now() } });
  const isSettled = { subject, droppedAt: null, invitation: { accountId: { not: null } } };
  await database().platformCourse.updateMany({
    where: { id: courseId, membersAskedAt: { not: null }, learners: { none: isSettled } },
    data: { membersAskedAt: null },
  });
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
