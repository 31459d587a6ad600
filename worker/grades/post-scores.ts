/** Posts a course's due scores. One stays due until the platform's answer is stored, so a lost answer only repeats it. */
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { asProblem } from '#domain/platform/problem.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { readResults, type Results } from './columns.ts';
import type { Round } from './round.ts';
import { askService, below } from './services.ts';
import { tokenFor } from './token.ts';

type Due = Prisma.ScoreGetPayload<{ include: { column: true; learner: true } }>;

/** A due time changes a whole class's scores at once, and a platform may take half a second for each. */
const atOnce = 4;
const firstRetryMs = 10_000;
const lastRetryMs = 10 * minuteMs;

/** The statuses that concern one score, with what they mean. Any other failure concerns the whole course. */
const refusals = new Map([
  [400, 'They may no longer be a student there.'],
  [403, 'The course may have ended.'],
  [404, 'The column or the student may be gone.'],
  [409, 'Its clock may be ahead of this site’s.'],
  [422, 'The assignment may be unpublished, or the course may have ended.'],
  [500, 'The grade may be locked there.'],
]);

export async function postScores(round: Round): Promise<void> {
  const { database, course } = round;
  const due = await database.score.findMany({
    where: { column: { courseId: course.id }, state: { in: ['waiting', 'refused'] }, dueAt: { lte: now() } },
    include: { column: true, learner: true },
    // Neither a score that keeps failing nor a due time's zeros may hold up a pass.
    orderBy: [{ tries: 'asc' }, { points: { sort: 'desc', nulls: 'last' } }],
    take: 2000,
  });
  const results = new Map<string, Promise<Results>>();
  /** A first 0 may only mean that we lack the work, as after a restore or an erasure, so it replaces no grade. */
  async function isHeld({ points, posted, column, learner }: Due): Promise<boolean> {
    if (points !== 0 || posted) return false;
    if (!results.has(column.id)) results.set(column.id, readResults(round, column));
    return Boolean((await results.get(column.id)!).get(learner.subject)?.share);
  }
  const errors: unknown[] = [];
  const postInTurn = async (): Promise<void> => {
    while (due.length > 0 && errors.length === 0 && round.hasTime())
      await post(round, due.shift()!, isHeld).catch((error: unknown) => errors.push(error));
  };
  await Promise.all(Array.from({ length: atOnce }, postInTurn));
  if (errors.length > 0) throw errors[0];
}

async function post({ database, course }: Round, score: Due, isHeld: (score: Due) => Promise<boolean>): Promise<void> {
  const { columnId, learnerId, points, outOf, tries, column } = score;
  const keep = (data: Prisma.ScoreUpdateManyMutationInput) =>
    database.score.updateMany({ where: { columnId, learnerId, points, outOf }, data });
  const token = await tokenFor(database, course.platform);
  // The learner may have been erased meanwhile.
  if ((await keep({ tries: tries + 1 })).count === 0) return;
  await database.platformColumn.updateMany({ where: { id: columnId }, data: { comparedAt: null } });
  if (await isHeld(score)) return void (await keep({ state: 'overridden' }));
  try {
    await keep({ posted: true });
    await askService(course.platform, token, 'score', below(column.url, 'scores'), messageOf(score));
    await keep({ state: 'sent', tries: 0, problem: null });
  } catch (error) {
    const { message, answer } = asProblem(error);
    if (answer && answer.status < 500) await keep({ posted: score.posted });
    const meaning = answer && refusals.get(answer.status);
    if (!meaning) throw error;
    const dueAt = new Date(now().getTime() + Math.min(firstRetryMs * 2 ** tries, lastRetryMs));
    // Moodle answers 409 to a repeat within a second, which a later try mends.
    const state = answer.status === 409 && tries < 3 ? 'waiting' : 'refused';
    await keep({ state, dueAt, problem: `${message} ${meaning}` });
  }
}

const messageOf = ({ points, outOf, learner }: Due): object => ({
  userId: learner.subject,
  // Moodle compares this with the time of its own last write, so a repeat needs a new one.
  timestamp: now().toISOString(),
  // The platform scales our maximum to its column's.
  ...(points === null
    ? { activityProgress: 'Initialized', gradingProgress: 'NotReady' }
    : { activityProgress: 'Completed', gradingProgress: 'FullyGraded', scoreGiven: points, scoreMaximum: outOf }),
  // Otherwise each post uses up one of the learner's attempts in Canvas.
  'https://canvas.instructure.com/lti/submission': { new_submission: false },
});
