/** Gives an exam's sittings more time: minutes to those that run, and a reopening to those that have ended. */
import { findAssignment } from '#content/course/course.ts';
import { isRecent, reopenHoursMax } from '#contract/teaching/reopening.ts';
import { minuteMs } from '#contract/time-units.ts';
import { attemptState } from '#domain/attempt/state.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { tell } from '#domain/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { inRounds } from '#prisma/give-way.ts';
import type { CohortReader } from '../access/reader.ts';
import { isSittingIn } from '../access/sharing.ts';
import { addMinutes, grantId, type Addition } from '../attempt/clock.ts';
import { lockAttempt, lockNewest, takeExamTurn } from '../attempt/open.ts';
import type { Sitting } from './sittings.ts';
import { makeWay } from './start.ts';

/** Some sittings of one exam, as the room's page showed them. */
interface Chosen {
  assignment: string;
  attempts: readonly string[];
}

interface GrantOutcome {
  /** How many sittings got the minutes from this request, and how many have them from any with its key. */
  added: number;
  granted: number;
  /** The names of the learners whose attempts stayed locked, and of those whose exam ended during the request. */
  busy: readonly string[];
  overtaken: readonly string[];
}

type Listed = { id: string; name: string; state: 'granted' | 'running' | 'ended' };

/**
 * Everyone whose attempt is free gets the minutes at once, and each of the others as soon as theirs is. The window's
 * close is no limit, and nobody grants to their own sitting.
 */
export async function grantToSittings(cohort: CohortReader, chosen: Chosen, addition: Addition): Promise<GrantOutcome> {
  const { by, key } = addition;
  const list = (attempts: readonly string[]): Promise<Listed[]> => cohort.select`
    select a.id, name,
      case when exists (select from "Grant" where id = ${grantId(key, Prisma.sql`a.id`)}) then 'granted'
        when "endedAt" is null then 'running' else 'ended' end as state
    from "Attempt" a join "Account" on "Account".id = "accountId"
    where a.id in (select unnest(${uuids(attempts)})) and ${isSittingIn(cohort)}
      and assignment = ${chosen.assignment} and "accountId" <> ${by}::uuid
    order by name`;
  const running = only('running', await list(chosen.attempts));
  let added = 0;
  await inRounds(running, async (sittings) => {
    const attempts = sittings.map(({ id }) => id);
    added += await addMinutes(cohort.database, lockingFree(by, cohort.id, attempts), addition);
    return only('running', await list(attempts));
  });
  const after = await list(chosen.attempts);
  const wasRunning = new Set(running.map(({ id }) => id));
  const overtaken = only('ended', after).flatMap(({ id, name }) => (wasRunning.has(id) ? name : []));
  const busy = only('running', after).map(({ name }) => name);
  return { added, granted: only('granted', after).length, busy, overtaken };
}

const only = (wanted: Listed['state'], sittings: readonly Listed[]): Listed[] =>
  sittings.filter(({ state }) => state === wanted);

/** Also locks the rows that the log points at, because its foreign keys would otherwise wait for them. */
const lockingFree = (by: string, cohort: string, attempts: readonly string[]): Prisma.Sql => Prisma.sql`
  select id from "Attempt"
  where id = any(${uuids(attempts)}) and "endedAt" is null
    and exists (select from "Cohort" where id = ${cohort}::uuid for key share skip locked)
    and exists (select from "Account" where id = ${by}::uuid for key share skip locked)
    and exists (select from "Account" where id = "accountId" for key share skip locked)
  for no key update skip locked`;

/**
 * The sitting keeps its attempt, its browser, its work and its verdicts. This takes the same locks as an exam's start,
 * in the same order, and writes no grant, which would move due times. Null if the sitting has been erased.
 */
export async function reopenSitting(
  transaction: Prisma.TransactionClient,
  by: string,
  { id, accountId, kata }: Sitting,
  { cohort, assignment, attempts, minutes }: Chosen & { cohort: string; minutes: number },
): Promise<Decision | null> {
  const running = await takeExamTurn(transaction, accountId);
  const newest = await lockNewest(transaction, accountId, kata);
  const sitting = newest?.id === id ? newest : await lockAttempt(transaction, accountId, id);
  if (sitting === null || newest === null) return null;
  const exam = findAssignment(await readCourse(transaction, cohort), assignment);
  const resits = { examCohortId: cohort, accountId, assignment, sitting: { gt: sitting.sitting! } };
  const hasResat = (await transaction.attempt.count({ where: resits })) > 0;
  const at = now();
  const state = attemptState(sitting, at);
  const endedMs = (sitting.endedAt ?? sitting.deadlineAt!).getTime();

  if (accountId === by) return denied('You can’t reopen your own exam.');
  if (!exam?.supervised) return denied('This assignment is no longer an exam.');
  if (state.kind === 'open') return denied('They’re already writing.');
  if (hasResat) return denied('They have started a resit since.');
  if (running !== null && running.id !== id) return denied('They’re sitting another exam now.');
  if (!isRecent(endedMs, at.getTime()))
    return denied(`Their attempt ended over ${reopenHoursMax} hours ago. Allow a resit instead.`);
  if (state.kind === 'ended' && state.end !== 'expired' && attempts.length > 1)
    return denied('They chose to finish, so reopen their attempt by itself.');

  // This may be the sitting itself, if no worker has got to it. Its timely draft must not depend on that race.
  if (newest.endedAt === null) await makeWay(transaction, newest, at);
  await transaction.attempt.update({
    where: { id },
    data: {
      number: newest === sitting ? sitting.number : newest.number + 1,
      endedAt: null,
      end: null,
      deadlineAt: new Date(at.getTime() + minutes * minuteMs),
      // An ordinary attempt cannot be reopened, so the standard's clock stays stopped where the sitting ended.
      standardDeadlineAt: new Date(Math.min(endedMs, sitting.standardDeadlineAt?.getTime() ?? Infinity)),
      // This clock starts now, even if the learner never saw the task.
      leewayMs: null,
    },
  });
  const detail = { kata, title: exam.title, attempt: id, minutes };
  await keepChange(transaction, { kind: 'exam-reopened', detail, by, cohort, about: accountId });
  await tell(transaction, { kind: 'attempt', id });
  return allowed;
}
