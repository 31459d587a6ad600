/** Reads a course's gradebook: which columns are ours, and whether they show what we sent. */
import { z } from 'zod';
import { roundPoints } from '#content/course/points.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { linksOf } from '#domain/platform/links.ts';
import { titleSchema, urlSchema } from '#domain/platform/lti.ts';
import type { PlatformColumn } from '#prisma/generated/client.ts';
import type { Round } from './round.ts';
import { below, readList } from './services.ts';

/** A platform tells us nothing by itself, so we ask this often. */
const everyMs = 5 * minuteMs;

export const isOutdated = (readAt: Date | null): boolean =>
  readAt === null || now().getTime() - readAt.getTime() >= everyMs;

const columnSchema = z.object({ id: urlSchema, label: titleSchema, resourceId: z.string().nullish() });

/** A known column keeps its assignment. Only a launch changes that, because a column's key may outlive its link's. */
export async function listColumns(round: Round): Promise<void> {
  const { database, course } = round;
  if (course.columnsUrl === null) return;
  const courseId = course.id;
  const known = await database.platformColumn.findMany({ where: { courseId } });
  const listed = await readList(round, 'columns', course.columnsUrl, columnSchema);
  const links = linksOf(await readCourse(database, course.cohortId), course.cohort);
  const data = listed.flatMap(({ id: url, label: title, resourceId }) => {
    const link = links.find(({ key }) => key === resourceId);
    return link ? { courseId, url, title, assignment: link.assignment.id } : [];
  });
  await database.platformColumn.createMany({ data, skipDuplicates: true });
  const gone = known.filter(({ url }) => !listed.some(({ id }) => id === url));
  await database.platformColumn.deleteMany({ where: { id: { in: gone.map(({ id }) => id) } } });
  await database.platformCourse.updateMany({ where: { id: courseId }, data: { listedAt: now() } });
}

/** Moodle accepts a score for an overridden cell and keeps the override, so only reading shows one. */
export async function compareColumns(round: Round): Promise<void> {
  const columns = await round.database.platformColumn.findMany({
    where: { courseId: round.course.id, scores: { some: {} } },
    orderBy: { comparedAt: { sort: 'asc', nulls: 'first' } },
  });
  const errors: unknown[] = [];
  for (const column of columns)
    if (isOutdated(column.comparedAt) && round.hasTime())
      await compare(round, column).catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}

const resultSchema = z.object({
  userId: z.coerce.string(),
  resultScore: z.number().nullish(),
  resultMaximum: z.number().nullish(),
});

/** By subject: how much of its maximum each filled cell shows, and how far rounding to two places may have moved that. */
export type Results = Map<string, { share: number; rounding: number }>;

export async function readResults(round: Round, { url }: PlatformColumn): Promise<Results> {
  const listed = await readList(round, 'results', below(url, 'results'), resultSchema);
  const results: Results = new Map();
  for (const { userId, resultScore = null, resultMaximum } of listed) {
    const maximum = resultMaximum || 1;
    if (resultScore !== null) results.set(userId, { share: resultScore / maximum, rounding: 0.006 / maximum });
  }
  return results;
}

async function compare(round: Round, column: PlatformColumn): Promise<void> {
  const { database } = round;
  const columnId = column.id;
  const results = await readResults(round, column);
  const scores = await database.score.findMany({
    // Moodle's results leave out somebody who has dropped the course.
    where: { columnId, state: { in: ['sent', 'overridden'] }, learner: { droppedAt: null } },
    include: { learner: true },
  });
  for (const { learnerId, learner, points, outOf, posted, ...was } of scores) {
    const theirs = results.get(learner.subject);
    const agrees = points === null ? !theirs : theirs && Math.abs(theirs.share - points / outOf) < theirs.rounding;
    // A 0 that was held back goes out once its cell is empty.
    const state = agrees ? 'sent' : posted || theirs ? 'overridden' : 'waiting';
    const shown = theirs && !agrees ? roundPoints(theirs.share * outOf) : null;
    if (state !== was.state || shown !== was.shown)
      await database.score.updateMany({ where: { columnId, learnerId, state: was.state }, data: { state, shown } });
  }
  await database.platformColumn.updateMany({ where: { id: columnId }, data: { comparedAt: now() } });
}
