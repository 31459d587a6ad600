/** Cohorts, learners and waiting texts, written straight to the database. */
import { randomUUID } from 'node:crypto';
import { visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { listEarlierVersions } from '#domain/work/writing/versions.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor } from '#server/testing/database.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { recordReview } from '../record-review.ts';

export const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';

/** Returns the cohort's id. */
export async function cohortOf(...instructors: Actor[]): Promise<string> {
  const memberships = { create: instructors.map(({ id }) => ({ accountId: id, role: 'instructor' as const })) };
  return (await database().cohort.create({ data: { name: 'Autumn', joinCode: randomUUID(), memberships } })).id;
}

/** A learner who joined long ago, and shares their work. */
export async function learnerIn(...cohorts: string[]): Promise<Actor> {
  const learner = await someActor();
  const joined = { accountId: learner.id, role: 'learner', joinedAt: new Date(0), sharesSince: new Date(0) } as const;
  await database().membership.createMany({ data: cohorts.map((cohortId) => ({ cohortId, ...joined })) });
  return learner;
}

let written = 0;

/** An explanation of Raft, unless `more` says otherwise. Each is a second younger than the last. Returns its id. */
export async function writtenBy(writer: Actor, more: Partial<Prisma.WritingCreateManyInput> = {}): Promise<string> {
  const createdAt = new Date(Date.UTC(2020, 0, 1, 0, 0, (written += 1)));
  const text = new TextEncoder().encode(JSON.stringify({ sentence }));
  const usual = { kind: 'explanation', kata: 'raft-election', text, words: 16, complete: true, createdAt } as const;
  return (await database().writing.create({ data: { accountId: writer.id, ...usual, ...more } })).id;
}

/** Opens a text as a reviewer would, and marks every line as met, but the first as missing for a return. Throws if refused. */
export async function decide(
  reviewer: Actor,
  writing: string,
  outcome: 'accepted' | 'returned',
  reasons = 'Say more.',
): Promise<void> {
  const shown = await selectOptionalWriting(reviewer, writing);
  if (!shown?.may.review) throw new Error('The page offers no review.');
  const marks = Object.fromEntries(
    shown.rubric!.lines.map(({ id }, index) => [id, index === 0 && outcome === 'returned' ? 'missing' : 'met']),
  );
  const seen = shown.reviews.at(-1)?.id ?? null;
  const answer = await recordReview(reviewer, { writing, marks, remarks: [], reasons, seen });
  if (answer.kind === 'refused') throw new Error(answer.message);
}

/** Empty unless the reader may see the writing. */
export async function earlierVersions(reader: Actor, { id }: { id: string }) {
  const visibility = await visibilityOfWriting(asViewer(reader), id);
  return visibility.kind === 'shown' ? listEarlierVersions(asViewer(reader), visibility.work) : [];
}
