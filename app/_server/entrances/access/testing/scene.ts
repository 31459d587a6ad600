/** A cohort with one person in each role, and some work of the owner's for server actions to act on. */
import { randomUUID } from 'node:crypto';
import { hash } from '@node-rs/argon2';
import { encode } from 'next-auth/jwt';
import type { Role } from '#contract/access/roles.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';

export const secret = 'a secret of these tests';
export const password = 'correct horse battery staple';
export const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
const passwordHash = await hash(password, { memoryCost: 1024, timeCost: 1, parallelism: 1 });

export interface Scene {
  /** The session cookie of the role that calls the action, or null if the role is signed out. */
  cookie: string | null;
  /** The cookie of any role. Only a scene that was made for `unagreed` lacks the owner's agreement. */
  cookieOf(role: Role): Promise<string | null>;
  owner: string;
  cohort: string;
  joinCode: string;
  /** An open, timed attempt. */
  attempt: string;
  /** An explanation that awaits review. */
  waiting: string;
  /** An explanation that the instructor returned. */
  returned: string;
  /** The token of a completion record. */
  record: string;
  /** The id of an invitation to the cohort. */
  invitation: string;
  /** The code in that invitation's link. */
  code: string;
}

/** Creates a fresh scene, so that one call's changes cannot affect the next. */
export async function someScene(role: Role): Promise<Scene> {
  const people = ['owner', 'classmate', 'instructor', 'assistant', 'stranger', 'operator'] as const;
  const ids = Object.fromEntries(people.map((name) => [name, randomUUID() as string])) as Record<
    (typeof people)[number],
    string
  >;
  const accounts = people.map((name) => ({ id: ids[name], name, email: `${ids[name]}@example.test`, passwordHash }));
  const at = new Date();
  const cohorts = { own: randomUUID(), other: randomUUID() };
  const joinCode = cohorts.own.slice(0, 8).toUpperCase();
  const sharesSince = role === 'unagreed' ? null : at;
  const waiting = randomUUID();
  const returned = randomUUID();
  const token = randomUUID();
  const invitation = randomUUID();
  const code = newJoinCode(personalLength);
  const invited = { email: `${invitation}@example.test`, name: 'Invited', invitedAt: at };
  const written = { accountId: ids.owner, kind: 'explanation', words: 16, complete: true, createdAt: at } as const;
  const text = new TextEncoder().encode(JSON.stringify({ sentence }));
  const judged = { selfAssessed: false, outcome: 'returned', marks: {}, remarks: [], reasons: 'Say why.' } as const;
  // One transaction, because the tests create several hundred scenes.
  await database().$transaction([
    database().account.createMany({
      data: accounts.map((account) => ({ ...account, operator: account.name === 'operator', emailConfirmedAt: at })),
    }),
    database().cohort.createMany({
      data: [
        { id: cohorts.own, name: 'Own', joinCode },
        { id: cohorts.other, name: 'Other', joinCode: cohorts.other.slice(0, 8).toUpperCase() },
      ],
    }),
    database().membership.createMany({
      data: [
        { cohortId: cohorts.own, accountId: ids.owner, role: 'learner', sharesSince },
        { cohortId: cohorts.own, accountId: ids.classmate, role: 'learner', sharesSince },
        { cohortId: cohorts.own, accountId: ids.instructor, role: 'instructor' },
        { cohortId: cohorts.own, accountId: ids.assistant, role: 'instructor', assistant: true },
        { cohortId: cohorts.other, accountId: ids.stranger, role: 'instructor' },
      ],
    }),
    database().invitation.create({
      data: { id: invitation, code, cohortId: cohorts.own, ...invited },
    }),
    database().writing.createMany({
      data: [
        { id: waiting, kata: 'raft-election', text, ...written },
        { id: returned, kata: 'logical-clocks', text, ...written },
      ],
    }),
    database().review.create({ data: { writingId: returned, reviewerId: ids.instructor, createdAt: at, ...judged } }),
    database().completionRecord.create({
      data: { accountId: ids.owner, token, name: 'Owner', evidence: {}, issuedAt: at },
    }),
  ]);
  const deadlineAt = new Date(at.getTime() + 1_200_000);
  const clock = { mode: 'timed', startedAt: at, limitSeconds: 1200, deadlineAt } as const;
  const { id: attempt } = await someAttempt(database(), ids.owner, clock);
  const cookieOf: Scene['cookieOf'] = async (asking) => {
    if (asking === 'signed out') return null;
    return encode({ token: { sub: ids[asking === 'unagreed' ? 'instructor' : asking], version: 1 }, secret });
  };
  const cookie = await cookieOf(role);
  const work = { attempt, waiting, returned, record: token };
  return { cookie, cookieOf, owner: ids.owner, cohort: cohorts.own, joinCode, invitation, code, ...work };
}
