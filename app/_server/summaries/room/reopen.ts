/** Reopens sittings for some minutes from now. Each keeps its attempt, its browser, its work and its verdicts. */
import { findAssignment } from '#content/course/course.ts';
import { isolated } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { denied, type Decision } from '#domain/decision.ts';
import { tell } from '#domain/queue.ts';
import { lockAttempt, lockNewest, takeExamTurn } from '#domain/work/attempt/open.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { eachWhenFree } from '#prisma/give-way.ts';
import { tryHoldingCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { database } from '#server/database.ts';
import { missing, refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { makeWay } from '#server/work/exam/open-exam.ts';
import { archivedWords, findCohort, moreTimeSchema, type MoreTime, type TimeGiven } from './more-time.ts';
import { mayReopen, reopenedTimes } from './reopening.ts';

const reasonsMax = 3;
const busyWords = 'Their attempt is busy. Try again in a moment.';

export const reopen = (caller: Caller, given: unknown): Promise<TimeGiven> =>
  answerJson({ schema: moreTimeSchema, find: findCohort, limit: 'grants', act: reopenEach }, caller, given);

/** Each learner gets a transaction and a full clock of their own. Repeating an interrupted request does the rest. */
async function reopenEach(actor: Actor, input: MoreTime): Promise<TimeGiven> {
  const { cohort, assignment, attempts, minutes } = input;
  const sittings = await database().attempt.findMany({
    where: { id: { in: attempts }, examCohortId: cohort, assignment, sitting: { not: null } },
    select: { id: true, accountId: true, kata: true, account: { select: { name: true } } },
    orderBy: { id: 'asc' },
  });
  if (sittings.length === 0) return refused(missing.attempt);
  const denials: { name: string; message: string }[] = [];
  const busy = await eachWhenFree(sittings, async (sitting) => {
    const decision = await tryHoldingCohort(cohort, 'course', async (transaction, isOpen) =>
      isOpen ? reopenOne(transaction, actor, sitting, input) : denied(archivedWords),
    );
    if (decision.kind === 'denied') denials.push({ name: sitting.account.name, message: decision.message });
  });
  denials.unshift(...busy.map(({ account }) => ({ name: account.name, message: busyWords })));
  if (attempts.length === 1 && denials[0]) return refused(denials[0].message);
  const reasons = denials.map(({ name, message }) => `${isolated(name)}: ${message}`);
  const skipped = reasons.length === 0 ? [] : [`Skipped ${reasons.length}.`, ...reasons.slice(0, reasonsMax)];
  if (reasons.length === sittings.length) return refused(skipped.join(' '));
  const reopened = `Reopened ${counted(sittings.length - reasons.length, 'attempt')} for ${counted(minutes, 'minute')}.`;
  return { kind: 'done', message: [reopened, ...skipped].join(' ') };
}

/** Takes the same locks as an exam's start, in the same order. It writes no grant, which would move due times. */
async function reopenOne(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  { id, accountId, kata }: Pick<Attempt, 'id' | 'accountId' | 'kata'>,
  { cohort, assignment, attempts, minutes }: MoreTime,
): Promise<Decision> {
  const running = await takeExamTurn(transaction, accountId);
  const newest = await lockNewest(transaction, accountId, kata);
  const sitting = newest?.id === id ? newest : await lockAttempt(transaction, accountId, id);
  if (sitting === null || newest === null) return denied(missing.attempt);
  const resits = { examCohortId: cohort, accountId, assignment, sitting: { gt: sitting.sitting! } };
  const exam = findAssignment(await readCourse(transaction, cohort), assignment);
  const facts = {
    isExam: exam?.supervised ?? false,
    hasResat: (await transaction.attempt.count({ where: resits })) > 0,
    sitsAnother: running !== null && running.id !== id,
    isAlone: attempts.length === 1,
  };
  const at = now();
  const decision = mayReopen(actor, sitting, facts, at);
  if (decision.kind === 'denied') return decision;

  // This may be the sitting itself, if no worker has got to it. Its timely draft must not depend on that race.
  if (newest.endedAt === null) await makeWay(transaction, newest, at);
  const number = newest === sitting ? sitting.number : newest.number + 1;
  // This clock starts now, even if the learner never saw the task.
  const data = { ...reopenedTimes(sitting, minutes, at), number, leewayMs: null };
  await transaction.attempt.update({ where: { id }, data });
  const detail = { kata, title: exam!.title, attempt: id, minutes };
  await keepChange(transaction, { kind: 'exam-reopened', detail, by: actor.id, cohort, about: accountId });
  await tell(transaction, { kind: 'attempt', id });
  return decision;
}
