/**
 * A round compares what a cohort would export with what it last sent, and sends the difference. Reviews, adjustments,
 * resits, regrades and due times therefore need to tell nobody, and an outage only postpones a round.
 */
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { launchLifeMs } from '#domain/platform/lti.ts';
import { asProblem, PlatformProblem } from '#domain/platform/problem.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { compareColumns, isOutdated, listColumns } from './columns.ts';
import { fetchClassList } from './members.ts';
import { planScores } from './plan-scores.ts';
import { postScores } from './post-scores.ts';
import { backOffMs, hasEnded } from './refusals.ts';
import type { Round } from './round.ts';
import { tokenFor } from './token.ts';

const everyMs = 15_000;
const lengthMs = 30_000;
/** A round's length, and the requests that may be under way at its end. */
const leaseMs = 1.5 * minuteMs;

const restsAfterMs = 30 * dayMs;

const inMs = (ms: number): Date => new Date(now().getTime() + ms);

/** A course rests once its cohort has been archived for 30 days, unless a score still waits. That gets one more try. */
export async function runDueRounds(database: PrismaClient, warn: (line: string) => void): Promise<void> {
  await database.launch.deleteMany({ where: { createdAt: { lt: inMs(-launchLifeMs) } } });
  const platforms = await database.platform.findMany({ where: { clientId: { not: null } } });
  const leased = await database.$queryRaw<{ id: string }[]>`
    update "PlatformCourse" course set "dueAt" = ${inMs(leaseMs)}::timestamptz from "Cohort" cohort
    where cohort.id = "cohortId" and "dueAt" <= ${now()}::timestamptz
      and ("closedAt" is null or "dueAt" < "closedAt" + ${restsAfterMs} * interval '1 ms' or course.id in (
        select "courseId" from "PlatformColumn" join "Score" on "columnId" = id where state = 'waiting'))
    returning course.id`;
  await Promise.all([
    // This shows the operator whether grades would flow, even before any course is linked.
    ...platforms.map((platform) => tokenFor(database, platform).catch(asProblem)),
    ...leased.map(({ id }) => runRound(database, id, warn)),
  ]);
}

async function runRound(database: PrismaClient, id: string, warn: (line: string) => void): Promise<void> {
  const nextAt = inMs(everyMs);
  const endsAt = inMs(lengthMs);
  const include = { platform: true, cohort: true };
  const course = await database.platformCourse.findUniqueOrThrow({ where: { id }, include });
  const problems: Pick<PlatformProblem, 'message' | 'answer'>[] = [];
  const waitMs = (): number => Math.max(0, ...problems.map(({ answer }) => answer?.waitMs ?? 0));
  const round: Round = { database, course, hasTime: () => now() < endsAt && waitMs() === 0 };
  function note(error: unknown): void {
    if (!(error instanceof PlatformProblem)) warn(`lti: ${String(error)}`);
    problems.push(error instanceof PlatformProblem ? error : { message: 'This site had an error. Its log says why.' });
  }

  const { membersUrl, cohort } = course;
  const wantsList = membersUrl && !cohort.archivedAt && isOutdated(course.membersAskedAt);
  // Next term's class must not get this term's zeros.
  if (wantsList && (await fetchClassList(round, membersUrl).catch(note)) === 'emptied') return giveUp(round, emptied);
  // Planning needs no platform, so instructors see what waits during an outage.
  const hasChanged = await planScores(round).catch(note);
  if (!hasChanged && problems.length === 0 && course.retryAt && course.retryAt > now())
    return void (await database.platformCourse.updateMany({ where: { id }, data: { dueAt: nextAt } }));
  // A change may concern a new column.
  if (hasChanged || isOutdated(course.listedAt)) {
    await listColumns(round).catch(note);
    await planScores(round).catch(note);
  }
  if (!problems.some(hasEnded)) await postScores(round).catch(note);
  if (problems.length === 0) await compareColumns(round).catch(note);

  const problem = problems[0]?.message ?? null;
  if (problems.some(hasEnded)) return giveUp(round, ended);
  if (problem !== null && cohort.archivedAt && cohort.archivedAt < inMs(-restsAfterMs)) return giveUp(round, problem);
  if (problem !== null && problem !== course.problem) warn(`lti: ${course.platform.name}: ${problem}`);
  const failures = problem === null ? 0 : course.failures + 1;
  const retryAt = problem === null ? null : inMs(backOffMs(course.failures));
  const dueAt = waitMs() > 0 ? inMs(waitMs()) : nextAt;
  await database.platformCourse.updateMany({ where: { id }, data: { problem, dueAt, failures, retryAt } });
}

const emptied =
  'Most learners have left the platform’s course at once. If it was reset, archive the cohort, and click a link to start a new term. Otherwise press Resume.';
const ended =
  'The course has ended on the platform, and takes no more grades. To send some, reopen it, and press Resume.';

/** Pauses the course until an instructor resumes it. */
async function giveUp({ database, course: { id } }: Round, problem: string): Promise<void> {
  await database.score.updateMany({
    where: { column: { courseId: id }, state: 'waiting' },
    data: { state: 'refused', dueAt: null, problem: 'Sending has stopped.' },
  });
  await database.platformCourse.updateMany({ where: { id }, data: { problem, dueAt: null } });
}
