/** A person's browser around an exam, through the site's own ways in. Times are minutes from the window's opening. */
import { selectLockedAttempt } from '#domain/work/attempt/detail.ts';
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Job } from '#contract/job/queue.ts';
import { withClock } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor } from '#server/testing/database.ts';
import { examKata, examMinute, inBrowser, storeExam } from '#server/testing/exam.ts';
import { end } from '#server/work/attempt/requests.ts';
import { answerLastRun } from '#server/work/draft/requests.ts';
import { answerDraftSave } from '../../draft/requests.ts';
import { answerSubmit } from '../../submission/requests.ts';
import { startExam } from '../start-exam.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { asViewer } from '#server/readers.ts';

type ExamRow = Partial<Prisma.AssignmentUncheckedCreateInput>;
type Place = Partial<Prisma.MembershipCreateManyCohortInput>;

/** A cohort with one member, whose exam is open from minute 0 to minute 60. */
export async function dueExam(exam: ExamRow = {}, place: Place = {}, member?: Actor) {
  const actor = member ?? (await someActor());
  const memberships = { create: { accountId: actor.id, role: 'learner' as const, ...place } };
  const { id: cohort } = await database().cohort.create({
    data: { name: 'Spring', joinCode: randomUUID(), memberships },
  });
  await storeExam(cohort, exam);
  const browser = () => browserOf(actor, cohort, exam.kata, exam.title ?? undefined);
  return { cohort, actor, ada: browser(), spare: browser() };
}

const headers = { 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };

async function send(minute: number, body: object, route: (request: Request) => Promise<Response>) {
  const request = new Request('http://127.0.0.1/', { method: 'POST', headers, body: JSON.stringify(body) });
  const response = await withClock(examMinute(minute), () => route(request));
  return { status: response.status, ...((await response.json()) as { id: string; attempt: string }) };
}

export function browserOf(actor: Actor, cohort: string, kata = examKata, title = findKata(kata)!.title) {
  const session = { ...sessionFor(actor)!, id: randomUUID() };
  const usual = { kata, language: 'typescript', tab: randomUUID() };
  const at = <Answer>(minute: number, act: (actor: Actor) => Promise<Answer>): Promise<Answer> =>
    withClock(examMinute(minute), async () => act(await inBrowser(actor, session.id)));
  const start = (minute: number, over = {}) => at(minute, (who) => startExam(who, { cohort, title, ...over }));
  const sending =
    (kind: Job['kind']) =>
    (minute: number, attempt: string | undefined, source = 'code', over = {}) =>
      send(minute, { ...usual, attempt, source, ...over }, (request) => answerSubmit(session, kind, request));
  return {
    session,
    at,
    start,
    /** Throws unless a new attempt begins. */
    async sit(minute: number, over = {}) {
      const answer = await start(minute, over);
      if (answer.kind !== 'started') throw new Error(JSON.stringify(answer));
      return at(minute, async () =>
        selectLockedAttempt(asViewer(actor), (await selectOwnAttempt(asViewer(actor), answer.attempt.id))!),
      );
    },
    save: (minute: number, attempt: string, base: number, source: string, over = {}) =>
      send(minute, { ...usual, base, source, ...over }, (request) => answerDraftSave(session, { attempt }, request)),
    submit: sending('submission'),
    run: sending('run'),
    runHere: (minute: number, attempt: string, source: string, over = {}) =>
      send(minute, { ...usual, source, ...over }, (request) => answerLastRun(session, attempt, request)),
    finish: (minute: number, attempt: string, as = 'handed-in') => at(minute, (who) => end(who, { attempt, as })),
  };
}

export const refusal = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) });

/** Begins `act` while `change` is uncommitted, and commits once `act` waits for its lock. */
export async function overtaken<Answer>(
  act: () => Promise<Answer>,
  change: (transaction: Prisma.TransactionClient) => Promise<unknown>,
): Promise<Answer> {
  const race = async (transaction: Prisma.TransactionClient) => {
    await change(transaction);
    const answer = act();
    await eventually(async () => {
      const waiting = await database().$queryRaw<unknown[]>`
        select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
      expect(waiting).toHaveLength(1);
    });
    return { answer };
  };
  return (await database().$transaction(race)).answer;
}
