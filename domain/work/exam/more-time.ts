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
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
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

export interface GrantedSitting {
  id: string;
  name: string;
  /** `granted` means by a request with this key. */
  state: 'granted' | 'running' | 'ended';
}

interface GrantOutcome {
  /** Those that were running, and lacked the minutes, when the request came. */
  running: readonly GrantedSitting[];
  added: number;
  after: readonly GrantedSitting[];
}

/**
 * Everyone whose attempt is free gets the minutes at once, and each of the others as soon as theirs is. The window's
 * close is no limit, and nobody grants to their own sitting.
 */
export async function grantToSittings(cohort: CohortReader, chosen: Chosen, addition: Addition): Promise<GrantOutcome> {
  const { by, key } = addition;
  const list = (attempts: readonly string[]): Promise<GrantedSitting[]> => cohort.select`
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
  return { running, added, after: await list(chosen.attempts) };
}

export const only = (wanted: GrantedSitting['state'], sittings: readonly GrantedSitting[]): GrantedSitting[] =>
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
  const resits = { examCohortId: cohort, accountId, assignment, sitting: { gt: sitting.sitting! } };
  const exam = findAssignment(await readCourse(transaction, cohort), assignment);
  const facts = {
    isExam: exam?.supervised ?? false,
    hasResat: (await transaction.attempt.count({ where: resits })) > 0,
    sitsAnother: running !== null && running.id !== id,
    isAlone: attempts.length === 1,
  };
  const at = now();
  const decision = mayReopen(by, sitting, facts, at);
  if (decision.kind === 'denied') return decision;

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
      standardDeadlineAt: new Date(Math.min(endedMs(sitting), sitting.standardDeadlineAt?.getTime() ?? Infinity)),
      // This clock starts now, even if the learner never saw the task.
      leewayMs: null,
    },
  });
  const detail = { kata, title: exam!.title, attempt: id, minutes };
  await keepChange(transaction, { kind: 'exam-reopened', detail, by, cohort, about: accountId });
  await tell(transaction, { kind: 'attempt', id });
  return decision;
}

interface ReopeningFacts {
  /** Whether the course still has the exam. */
  isExam: boolean;
  hasResat: boolean;
  sitsAnother: boolean;
  /** Whether the request names no other attempt. */
  isAlone: boolean;
}

function mayReopen(by: string, sitting: Attempt, facts: ReopeningFacts, at: Date): Decision {
  const state = attemptState(sitting, at);
  if (sitting.accountId === by) return denied('You can’t reopen your own exam.');
  if (!facts.isExam) return denied('This assignment is no longer an exam.');
  if (state.kind === 'open') return denied('They’re already writing.');
  if (facts.hasResat) return denied('They have started a resit since.');
  if (facts.sitsAnother) return denied('They’re sitting another exam now.');
  if (!isRecent(endedMs(sitting), at.getTime()))
    return denied(`Their attempt ended over ${reopenHoursMax} hours ago. Allow a resit instead.`);
  const isFinished = state.kind === 'ended' && state.end !== 'expired';
  return isFinished && !facts.isAlone ? denied('They chose to finish, so reopen their attempt by itself.') : allowed;
}

const endedMs = ({ endedAt, deadlineAt }: Attempt): number => (endedAt ?? deadlineAt!).getTime();
