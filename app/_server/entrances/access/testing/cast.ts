/** A cohort with one person for each way of belonging to it or not. They all have the same work. */
import { randomUUID } from 'node:crypto';
import { hourMs } from '#contract/time-units.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someRequest } from '#server/work/conversation/testing/request.ts';
import { cohortOf, writtenBy } from '#server/work/review/testing/classroom.ts';

interface Part {
  role?: 'instructor' | 'learner';
  assistant?: true;
  leftAt?: Date;
  removedAt?: Date;
  sharesSince?: null;
  gradesStaySince?: Date;
  /** They belong to another cohort. */
  elsewhere?: true;
}

/** Before any of the work. */
export const longAgo = new Date('2001-01-01T00:00:00Z');

/** In the order of their names, which is also the order in which they joined. */
const parts = {
  assistant: { role: 'instructor', assistant: true },
  'former instructor': { role: 'instructor', leftAt: longAgo, gradesStaySince: longAgo },
  'former learner': { role: 'learner', leftAt: longAgo },
  'graded leaver': { role: 'learner', leftAt: longAgo, gradesStaySince: longAgo },
  instructor: { role: 'instructor' },
  learner: { role: 'learner' },
  operator: {},
  'other instructor': { role: 'instructor', elsewhere: true },
  'other learner': { role: 'learner', elsewhere: true },
  'private learner': { role: 'learner', sharesSince: null },
  'removed instructor': { role: 'instructor', removedAt: longAgo },
  'removed learner': { role: 'learner', removedAt: longAgo },
} satisfies Record<string, Part>;

export type Name = keyof typeof parts;
export type Person = Actor & Record<'attempt' | 'submission' | 'writing', string>;
export type Cast = Record<Name, Person> & { cohort: string; everyone: Person[] };

export async function someCast(): Promise<Cast> {
  const cohort = await cohortOf();
  const other = await cohortOf();
  const everyone: Person[] = [];
  for (const [name, { role, removedAt, elsewhere, ...place }] of Object.entries<Part>(parts)) {
    const id = randomUUID();
    const actor = { id, name, email: `${id}@example.test`, operator: name === 'operator' };
    await database().account.create({ data: { ...actor, removedAt } });
    const cohortId = elsewhere ? other : cohort;
    const joinedAt = new Date(everyone.length);
    // Instructors have agreed to share too, as if they had been learners first.
    const joined = { cohortId, accountId: id, joinedAt, sharesSince: joinedAt, ...place };
    if (role) await database().membership.create({ data: { ...joined, role } });
    everyone.push(await withWork(actor, cohortId));
  }
  const byName = Object.fromEntries(everyone.map((person) => [person.name, person])) as Record<Name, Person>;
  return { ...byName, cohort, everyone };
}

/** A running clock, a request for help, and an explanation that awaits review. */
async function withWork(actor: Actor, cohort: string): Promise<Person> {
  const running = { mode: 'timed', limitSeconds: 7200, deadlineAt: new Date(Date.now() + hourMs) } as const;
  const { id: attempt } = await someAttempt(database(), actor.id, running);
  const { submission } = await someRequest({ owner: actor.id, attempt, cohort });
  return { ...actor, attempt, submission, writing: await writtenBy(actor) };
}

/** Null, false, an empty list and a refusal all mean no. */
export type Question = (person: Person) => Promise<boolean | string | object | null>;

/** The names of those for whom the answer is yes. It skips removed accounts, which cannot sign in. */
export async function whoOf({ everyone }: Cast, ask: Question): Promise<string[]> {
  const names: string[] = [];
  for (const person of everyone)
    if (!person.name.startsWith('removed') && isYes(await ask(person))) names.push(person.name);
  return names;
}

function isYes(answer: Awaited<ReturnType<Question>>): boolean {
  if (Array.isArray(answer)) return answer.length > 0;
  if (answer === null || typeof answer !== 'object') return Boolean(answer);
  return !('kind' in answer && answer.kind === 'refused');
}
