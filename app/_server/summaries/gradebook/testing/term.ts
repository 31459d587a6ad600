/** Stores a cohort that has set two katas, and its people. */
import { randomUUID } from 'node:crypto';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor } from '#server/testing/database.ts';

export const raft = 'raft-election';
export const etcd = 'election-on-etcd';
const longAgo = new Date('2020-01-01');

/** Raft, for 20 points, was due on 25 October 2020 at 23:59 in Berlin. Its variant, for 5, has no date. */
export async function someTerm() {
  const instructor = await someActor();
  const unset = ['logical-clocks', 'idempotent-payments', 'outage-postmortem'].map((kata) => ({ kata, isSet: false }));
  const { id: cohortId } = await database().cohort.create({
    data: {
      name: 'Autumn',
      joinCode: randomUUID(),
      timeZone: 'Europe/Berlin',
      memberships: { create: { accountId: instructor.id, role: 'instructor' } },
      assignments: {
        create: [{ kata: raft, points: 20, due: '2020-10-25T23:59' }, { kata: etcd, points: 5 }, ...unset],
      },
    },
  });
  return {
    cohortId,
    instructor,
    async member(name: string, more: Partial<Prisma.MembershipUncheckedCreateInput> = {}): Promise<Actor> {
      const actor = await someActor();
      await database().account.update({ where: { id: actor.id }, data: { name } });
      const place = { cohortId, accountId: actor.id, joinedAt: longAgo, sharesSince: longAgo };
      await database().membership.create({ data: { ...place, role: 'learner', ...more } });
      return actor;
    },
    async invite(name: string, studentId: string, more: Partial<Prisma.InvitationUncheckedCreateInput> = {}) {
      const listed = { name, studentId, section: 'A', email: `s${studentId}@uni.test` };
      await database().invitation.create({
        data: { cohortId, code: randomUUID(), invitedAt: longAgo, ...listed, ...more },
      });
    },
  };
}

/** A pass one minute into a timed attempt. */
export async function pass({ id: accountId }: Actor, kata: string, at: string): Promise<void> {
  const moment = (seconds: number) => new Date(Date.parse(at) + seconds * 1000);
  const clock = { startedAt: moment(-60), limitSeconds: 600, deadlineAt: moment(540), endedAt: moment(0) };
  const attempt = await someAttempt(database(), accountId, { kata, mode: 'timed', end: 'handed_in', ...clock });
  const passed = { kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } };
  await database().submission.create({
    data: {
      accountId,
      kata,
      attemptId: attempt.id,
      language: 'typescript',
      source: Buffer.from(''),
      createdAt: moment(0),
      state: 'done',
      verdict: { ...internalErrorVerdict({ id: '', kata }), ...passed },
    },
  });
}

/** Raft's sentence. If there is a reviewer, they accept it today, years after the due date. */
export async function explain({ id: accountId }: Actor, at: string, reviewer?: Actor): Promise<void> {
  const text = Buffer.from(JSON.stringify({ sentence: 'Majorities share a node.' }));
  const { id: writingId } = await database().writing.create({
    data: { accountId, kind: 'explanation', kata: raft, text, words: 4, complete: true, createdAt: new Date(at) },
  });
  if (reviewer === undefined) return;
  const by = { reviewerId: reviewer.id, selfAssessed: reviewer.id === accountId };
  await database().review.create({
    data: { writingId, ...by, outcome: 'accepted', marks: {}, remarks: [], reasons: '', createdAt: new Date() },
  });
}
