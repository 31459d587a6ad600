/**
 * What a viewer sees of a piece of work: sharing, private katas and incidents, and hidings, in that order. Another
 * person's work counts as missing unless they share it.
 */
import { isUuid } from '#domain/uuid.ts';
import { Prisma, type Attempt, type Writing } from '#prisma/generated/client.ts';
import { awaitsOthers, findHiding, maySeeOldWork, type Hiding } from './hiding.ts';
import { isKataKnownTo, knowsSubject } from './private-work.ts';
import { listHidings } from './read-hidings.ts';
import type { Seen, Viewer } from './reader.ts';
import { reviewingCohorts, type ReviewingCohort } from './reviewers.ts';
import { isManagedBy, isShown, joinShown, selectWorkOwner, type SharedWork, type WorkOwner } from './sharing.ts';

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
  if (accountId !== viewer.id && (learner === null || !(await knowsSubject(viewer, attempt))))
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
  attempt: SharedWork & Pick<Attempt, 'id' | 'endedAt'>,
): Promise<boolean> {
  const { id, accountId, kata, endedAt } = attempt;
  const isOwn = accountId === viewer.id;
  // A learner has one open attempt of a kata, so no other can hide it. An exam that is due hides only its text.
  if (isOwn && endedAt === null) return true;
  if (!isOwn && !((await selectWorkOwner(viewer, attempt, null)) && (await knowsSubject(viewer, { accountId, kata }))))
    return false;
  // An exam's page must hear of the end that closes its kata.
  const hidings = (await listHidings(viewer)).filter((hiding) => !awaitsOthers(hiding));
  return maySeeOldWork(hidings, { kata, attempt: id }).kind === 'allowed';
}

/**
 * For a list of `owner`'s work: whether sharing and private katas let the viewer see a row. `attempt` and `at` are its
 * columns, and a list of attempts has no `at`. The list must apply the hidings too.
 */
export const isSharedWith = (viewer: Viewer, owner: string, attempt: Prisma.Sql, at: Prisma.Sql | null): Prisma.Sql =>
  owner === viewer.id
    ? Prisma.sql`true`
    : Prisma.sql`exists (
      select from "Attempt" a join "Membership" m on m."accountId" = ${owner}::uuid and ${isManagedBy(viewer)} ${joinShown}
      where a.id = ${attempt} and ${isShown(at)} and ${isKataKnownTo(viewer, Prisma.sql`a.kata`)})`;

export type WritingHead = Pick<Writing, 'id' | 'accountId' | 'kind' | 'kata' | 'incident' | 'attemptId' | 'createdAt'>;

export type WritingVisibility =
  /** A text is `shared` with a viewer who sees its writer's work, but does not review it. */
  | { kind: 'shown'; work: Seen<WritingHead>; relationship: 'writer' | 'reviewer' | 'shared' }
  | Exclude<Visibility<never>, { kind: 'shown' }>;

/** `id` may be any string. A former learner's versions of one text differ in this, so ask about each one. */
export async function visibilityOfWriting(viewer: Viewer, id: string): Promise<WritingVisibility> {
  if (!isUuid(id)) return { kind: 'unknown' };
  const [row] = await viewer.select<(WritingHead & { cohorts: ReviewingCohort[] })[]>`
    select id, "accountId", kind::text, kata, incident, "attemptId", "createdAt", ${reviewingCohorts(viewer)} as cohorts
    from "Writing" w where id = ${id}::uuid`;
  if (row === undefined) return { kind: 'unknown' };
  const { cohorts, ...text } = row;
  const { accountId, kata, attemptId, createdAt } = text;
  const relationship =
    accountId === viewer.id ? 'writer' : cohorts.some(({ taught }) => taught) ? 'reviewer' : 'shared';
  if (relationship === 'shared') {
    if ((await selectWorkOwner(viewer, text, createdAt)) === null) return { kind: 'unknown' };
    if (!(await knowsSubject(viewer, text))) return { kind: 'withheld' };
  }
  // An instructor may go on reviewing during an attempt from memory.
  const hidings = (await listHidings(viewer)).filter(({ kind }) => kind !== 'from-memory' || relationship === 'writer');
  if (maySeeOldWork(hidings, { kata, attempt: attemptId }).kind === 'denied')
    return { kind: 'hidden', kata, by: findHiding(hidings, kata)! };
  return { kind: 'shown', work: text as Seen<WritingHead>, relationship };
}
