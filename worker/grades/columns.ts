/** Reads a course's gradebook: which columns are ours, and whether they show what we sent. */
import { z } from 'zod';
import { roundPoints } from '#content/course/points.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/grade/read-course.ts';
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

/** A column that has lost our key, as in some copies, stays with the assignment that a launch gave it. */
export async function listColumns(round: Round): Promise<void> {
  const { database, course } = round;
  if (course.columnsUrl === null) return;
  const courseId = course.id;
  const known = await database.platformColumn.findMany({ where: { courseId } });
  const listed = await readList(round, 'columns', course.columnsUrl, columnSchema);
  const links = linksOf(await readCourse(database, course.cohortId), course.cohort);
  for (const { id: url, label: title, resourceId } of listed) {
    const assignment = links.find(({ key }) => key === resourceId)?.assignment.id;
    if (assignment === undefined) continue;
    const update = { assignment, title };
    const where = { courseId_url: { courseId, url } };
    await database.platformColumn.upsert({ where, create: { courseId, url, ...update }, update });
  }
  const gone = known.filter(({ url }) => !listed.some(({ id }) => id === url));
  await database.platformColumn.deleteMany({ where: { id: { in: gone.map(({ id }) => id) } } });
  await database.platformCourse.updateMany({ where: { id: courseId }, data: { listedAt: now() } });
}

/** Moodle accepts a score for an overridden cell and keeps the override, so only reading shows one. */
export async function compareColumns(round: Round): Promise<void> {
  const columns = await round.database.platformColumn.findMany({
    where: { courseId: round.course.id, scores: { some: { posted: true } } },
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

async function compare(round: Round, { id: columnId, url }: PlatformColumn): Promise<void> {
  const { database } = round;
  const results = await readList(round, 'results', below(url, 'results'), resultSchema);
  const bySubject = new Map(results.map((result) => [result.userId, result]));
  const scores = await database.score.findMany({
    where: { columnId, state: { in: ['sent', 'overridden'] } },
    include: { learner: true },
  });
  for (const { learnerId, learner, points, outOf, state, shown } of scores) {
    const { resultScore = null, resultMaximum } = bySubject.get(learner.subject) ?? {};
    const scale = outOf / (resultMaximum || 1);
    const theirs = resultScore === null ? null : resultScore * scale;
    // A platform may round to two places on its own scale.
    const agrees = theirs === null || points === null ? theirs === points : Math.abs(theirs - points) < 0.006 * scale;
    const data = {
      state: agrees ? 'sent' : 'overridden',
      shown: agrees ? null : theirs && roundPoints(theirs),
    } as const;
    if (data.state !== state || data.shown !== shown)
      await database.score.updateMany({ where: { columnId, learnerId, state }, data });
  }
  await database.platformColumn.updateMany({ where: { id: columnId }, data: { comparedAt: now() } });
}
