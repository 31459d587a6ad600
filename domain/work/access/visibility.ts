/**
 * What a viewer sees of a piece of work: sharing, private katas and incidents, and hidings, in that order. Another
 * person's work counts as missing unless they share it.
 */
import { isUuid } from '#domain/uuid.ts';
import { Prisma, type Attempt, type Writing } from '#prisma/generated/client.ts';
import { isTextShared, seesAttempt } from './content.ts';
import { awaitsOthers, findHiding, maySeeOldWork, type Hiding } from './hiding.ts';
import { knowsIncident } from './private-work.ts';
import { listHidings } from './read-hidings.ts';
import type { Seen, Viewer } from './reader.ts';
import { reviewingCohorts, type ReviewingCohort } from './reviewers.ts';
import { selectWorkOwner, type WorkOwner } from './sharing.ts';

/** `learner` is null for the viewer's own work. */
export type Shown<Work> = { kind: 'shown'; work: Seen<Work>; learner: WorkOwner | null };

export type Visibility<Work> =
  | Shown<Work>
  | { kind: 'hidden'; kata: string; by: Hiding }
  /** The viewer's pages list it, but its kata or its incident is private. */
  | { kind: 'withheld' }
  | { kind: 'unknown' };

/** For pages, which may not import Prisma's types. */
export type SeenAttempt = Seen<Attempt>;

/** Prisma spells these columns' values with underscores. */
const enums: readonly string[] = ['mode', 'end'];

/** Selects an `Attempt` as Prisma would return it. */
export const attemptColumns = Prisma.raw(
  Object.values(Prisma.AttemptScalarFieldEnum)
    .map((name) => (enums.includes(name) ? `replace("${name}"::text, '-', '_') as "${name}"` : `"${name}"`))
    .join(', '),
);

/** `id` may be any string. */
export async function visibilityOfAttempt(viewer: Viewer, id: string): Promise<Visibility<Attempt>> {
  if (!isUuid(id)) return { kind: 'unknown' };
  const [attempt] = await viewer.select<Attempt[]>`select ${attemptColumns} from "Attempt" where id = ${id}::uuid`;
  return attempt ? visibility(viewer, attempt, attempt, null) : { kind: 'unknown' };
}

export interface SubmissionHead {
  id: string;
  createdAt: Date;
  attempt: Attempt;
}

/** `id` may be any string. A submission is hidden whenever its attempt is, but may stay with a cohort without it. */
export async function visibilityOfSubmission(viewer: Viewer, id: string): Promise<Visibility<SubmissionHead>> {
  if (!isUuid(id)) return { kind: 'unknown' };
  const [row] = await viewer.select<(Attempt & { createdAt: Date })[]>`
    select a.*, s."createdAt" from "Submission" s, lateral (select ${attemptColumns} from "Attempt" where id = s."attemptId") a
    where s.id = ${id}::uuid`;
  if (row === undefined) return { kind: 'unknown' };
  const { createdAt, ...attempt } = row;
  return visibility(viewer, { id, createdAt, attempt }, attempt, createdAt);
}

/** `at` is when the work was submitted, or null for the attempt itself. */
async function visibility<Work>(
  viewer: Viewer,
  work: Work,
  attempt: Attempt,
  at: Date | null,
): Promise<Visibility<Work>> {
  const { id, accountId, kata } = attempt;
  const learner = accountId === viewer.id ? null : await selectWorkOwner(viewer, attempt, at);
  if (
    accountId !== viewer.id &&
    !(learner && (await seesAttempt(viewer, id, at)) && (await knowsIncident(viewer, attempt)))
  )
    return { kind: at === null && learner && !learner.exam ? 'withheld' : 'unknown' };
  // The viewer's hidings cover their learners' work as well as their own.
  const hidings = await listHidings(viewer);
  if (maySeeOldWork(hidings, { kata, attempt: id }).kind === 'denied')
    return { kind: 'hidden', kata, by: findHiding(hidings, kata)! };
  return { kind: 'shown', work: work as Seen<Work>, learner };
}

/** Whether the viewer may hear of an attempt's state and clock. They hold none of the work, so its incident is no bar. */
export async function mayFollowAttempt(
  viewer: Viewer,
  attempt: Pick<Attempt, 'id' | 'accountId' | 'kata' | 'endedAt'>,
): Promise<boolean> {
  const { id, accountId, kata, endedAt } = attempt;
  const isOwn = accountId === viewer.id;
  // A learner has one open attempt of a kata, so no other can hide it. An exam that is due hides only its text.
  if (isOwn && endedAt === null) return true;
  if (!isOwn && !(await seesAttempt(viewer, id))) return false;
  // An exam's page must hear of the end that closes its kata.
  const hidings = (await listHidings(viewer)).filter((hiding) => !awaitsOthers(hiding));
  return maySeeOldWork(hidings, { kata, attempt: id }).kind === 'allowed';
}

export type WritingHead = Pick<Writing, 'id' | 'accountId' | 'kind' | 'kata' | 'incident' | 'attemptId' | 'createdAt'>;

export type WritingVisibility =
  /** A text is `shared` with a viewer who sees its writer's work, but does not review it. */
  | { kind: 'shown'; work: Seen<WritingHead>; relationship: 'writer' | 'reviewer' | 'shared' }
  | Exclude<Visibility<never>, { kind: 'shown' }>;

/** `id` may be any string. A former learner's versions of one text differ in this, so ask about each one. */
export async function visibilityOfWriting(viewer: Viewer, id: string): Promise<WritingVisibility> {
  if (!isUuid(id)) return { kind: 'unknown' };
  const [row] = await viewer.select<(WritingHead & { cohorts: ReviewingCohort[]; isShared: boolean })[]>`
    select id, "accountId", kind::text, kata, incident, "attemptId", "createdAt", ${reviewingCohorts(viewer)} as cohorts,
      ${isTextShared(viewer)} as "isShared"
    from "Writing" w where id = ${id}::uuid`;
  if (row === undefined) return { kind: 'unknown' };
  const { cohorts, isShared, ...text } = row;
  const { accountId, createdAt } = text;
  const relationship =
    accountId === viewer.id ? 'writer' : cohorts.some(({ taught }) => taught) ? 'reviewer' : 'shared';
  if (relationship === 'shared') {
    if ((await selectWorkOwner(viewer, text, createdAt)) === null) return { kind: 'unknown' };
    if (!isShared || !(await knowsIncident(viewer, text))) return { kind: 'withheld' };
  }
  const by = hidingOfText(viewer, await listHidings(viewer), text);
  if (by) return { kind: 'hidden', kata: text.kata, by };
  return { kind: 'shown', work: text as Seen<WritingHead>, relationship };
}

/** An instructor may go on reviewing during an attempt from memory. */
export function hidingOfText(viewer: Viewer, all: readonly Hiding[], text: WritingHead): Hiding | undefined {
  const { accountId, kata, attemptId: attempt } = text;
  const hidings = all.filter(({ kind }) => kind !== 'from-memory' || accountId === viewer.id);
  return maySeeOldWork(hidings, { kata, attempt }).kind === 'denied' ? findHiding(hidings, kata) : undefined;
}
