/** A linked course with one learner, and the clock that drives its rounds. */
import { expect } from 'vitest';
import SentGradesPage from '#app/(teach)/cohorts/[id]/platform/page.tsx';
import { withClock } from '#domain/clock.ts';
import { type Dialect, shownIn } from '#domain/platform/testing/gradebook.ts';
import type { StandIn } from '#domain/platform/testing/stand-in.ts';
import { enrol } from '#server/cohorts/cohort/members.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { post, registeredPlatform } from '#server/entrances/lti/testing/journey.ts';
import { signInAs, storedCourse, storeIdentity, type TestPlatform } from '#server/entrances/lti/testing/journey.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { resendGradesByForm } from '#server/summaries/sent-grades/actions.ts';
import { someActor } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { runDueRounds } from '../rounds.ts';

export const kata = 'raft-election';
export const dialects = ['moodle', 'canvas', 'brightspace'] as const;
export const postsTo = ({ asked }: TestPlatform) => asked.filter((path) => path.endsWith('/scores')).length;

/** One clock for the site and the platform. `round` lets time pass, by default as much as between two rounds. */
export function timeFor(platform: StandIn, start: Date) {
  let nowMs = start.getTime();
  platform.clock = () => nowMs;
  const at = <Result>(work: () => Result) => withClock(new Date(nowMs), work);
  async function round(afterMs = 20_000) {
    nowMs += afterMs;
    await at(() => runDueRounds(database(), (line) => expect(line).toContain('step failed')));
  }
  return { at, round };
}

/** It is 10:00, and one learner has come to Raft, for 20 points. */
export async function someClass(terms: object = {}, dialect?: Dialect) {
  const platform = await registeredPlatform(dialect);
  const taught = await someCohort();
  const learner = await someActor();
  const { cohort, instructor } = taught;
  const { at, round } = timeFor(platform, examMinute(0));
  await database().assignment.create({ data: { cohortId: cohort, kata, title: 'Week 2', points: 20, ...terms } });
  const { id, course, link } = await at(() => storedCourse(platform, taught));
  const user = platform.addUser('Learner');
  await at(() => enrol(cohort, learner));
  await storeIdentity(platform, user, learner);
  await database().platformLearner.create({ data: { courseId: id, accountId: learner.id, subject: user.sub } });
  const column = link.column!;
  return {
    ...taught,
    id,
    platform,
    learner,
    column,
    at,
    round,
    clicked: { user, course, link },
    cell: () => column.cells.get(user.sub)!,
    shownAfter: (ms?: number) => round(ms).then(() => shownIn(column, user.sub)),
    adjust: (points: number) => at(() => adjustAs(instructor, cohort, [learner], { points: String(points) })),
    undo: () => database().adjustment.deleteMany(),
    page: async () => (await at(() => readPage(SentGradesPage, instructor, { params: { id: cohort } }))).text,
    resend: () => signInAs(instructor).then(() => at(() => post(resendGradesByForm, { course: id }))),
  };
}

export const overdue = { due: '2026-03-01T09:00' };
