/** Posts a course's due scores. One stays due until the platform's answer is stored, so a lost answer only repeats it. */
import { now } from '#domain/clock.ts';
import { asProblem } from '#domain/platform/problem.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { readResults, type Results } from './columns.ts';
import { backOffMs, scoreRefusal } from './refusals.ts';
import type { Round } from './round.ts';
import { askService, below } from './services.ts';
import { tokenFor } from './token.ts';

type Due = Prisma.ScoreGetPayload<{ include: { column: true; learner: true } }>;

/** A due time changes a whole class's scores at once, and a platform may take half a second for each. */
const atOnce = 4;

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
  const send = (isFirst: boolean) =>
    askService(course.platform, token, 'score', below(column.url, 'scores'), messageOf(score, isFirst));
  const isWork = points !== null && (points > 0 || score.workedAt !== null);
  try {
    if (await isHeld(score)) return void (await keep({ state: 'overridden' }));
    await keep({ posted: true });
    await send(isWork && !score.submitted).catch((error: unknown) => {
      // Canvas has counted a submission whose answer was lost, and allows no second.
      if (!/allowed attempts/.test(asProblem(error).message)) throw error;
      return send(false);
    });
    await keep({ state: 'sent', tries: 0, problem: null, submitted: isWork || score.submitted });
  } catch (error) {
    const problem = asProblem(error);
    const { answer } = problem;
    if (answer && answer.status < 500) await keep({ posted: score.posted });
    const refusal = scoreRefusal(problem);
    if (!refusal) throw error;
    const dueAt = refusal.isFinal ? null : new Date(now().getTime() + backOffMs(tries));
    // Moodle answers 409 to a repeat within a second, which a later try mends.
    const state = answer!.status === 409 && tries < 3 ? 'waiting' : 'refused';
    await keep({ state, dueAt, problem: refusal.words });
  }
}

/** Canvas's modules wait for a submission, but each one uses up an attempt. So only the first post of any work is one. */
const messageOf = ({ points, outOf, workedAt, learner }: Due, isFirst: boolean): object => ({
  userId: learner.subject,
  // Moodle compares this with the time of its own last write, so a repeat needs a new one.
  timestamp: now().toISOString(),
  // The platform scales our maximum to its column's.
  ...(points === null
    ? { activityProgress: 'Initialized', gradingProgress: 'NotReady' }
    : { activityProgress: 'Completed', gradingProgress: 'FullyGraded', scoreGiven: points, scoreMaximum: outOf }),
  'https://canvas.instructure.com/lti/submission': {
    new_submission: isFirst,
    ...(isFirst && workedAt && { submitted_at: workedAt.toISOString() }),
  },
});
