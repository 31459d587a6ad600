/** Accepts a page of explanations in one transaction, with the same number of statements for one as for a full page. */
import { z } from 'zod';
import { explanationsPerPage } from '#contract/teaching/review-limits.ts';
import { now } from '#domain/clock.ts';
import { changeSince, type ChangeSince } from '#domain/work/writing/state.ts';
import { lockJudged, type Judged } from '#domain/work/writing/versions.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { mayReview } from '../writing/policy.ts';
import { announceReviews } from './record-review.ts';
import { selectBegun } from './waiting-explanations.ts';

type Transaction = Prisma.TransactionClient;

const schema = z.object({
  /** Each version that the page showed, with its latest review at the time. */
  shown: z
    .array(z.object({ writing: z.uuid(missing.writing).toLowerCase(), seen: z.uuid().nullable() }))
    .min(1, 'Tick at least one sentence.')
    .max(explanationsPerPage, `You can accept up to ${explanationsPerPage} sentences at once.`),
});
type Page = z.infer<typeof schema>;

/** A text that the reviewer ticked, but which stays as it was. `open` is the version to look at. */
export type PassedOver = { writer: string; open: string } & (ChangeSince | { why: 'begun' });

export type PageAccepted =
  /** `unavailable` counts the texts that the actor may not review, and so learns nothing about. */
  { kind: 'done'; accepted: number; passedOver: PassedOver[]; unavailable: number } | Refused;

/** The reviews have no marks, because the reviewer judged each sentence as a whole and gave none. */
export const acceptExplanations = (actor: Caller, given: unknown): Promise<PageAccepted> =>
  answerJson({ schema, signedOutFirst: true, act: accept }, actor, given);

const accept = (actor: Actor, page: Page): Promise<PageAccepted> =>
  whenFree(() =>
    database().$transaction((transaction) => givingWay(transaction, () => acceptShown(transaction, actor, page))),
  );

async function acceptShown(transaction: Transaction, actor: Actor, { shown }: Page): Promise<PageAccepted> {
  const seen = new Map(shown.map((each) => [each.writing, each.seen]));
  const viewer = asViewer(actor, transaction);
  const locked = await lockJudged(viewer, [...seen.keys()]);
  const reviewable = locked.filter((text) => text.kind === 'explanation' && mayReview(actor, text).kind === 'allowed');
  if (reviewable.length === 0) return refused(missing.writing);
  const isBegun = await selectBegun(viewer);
  const obstacles = reviewable.map((text) => obstacleTo(text, seen.get(text.id) ?? null, isBegun(text)));
  const accepted = reviewable.filter((_text, index) => obstacles[index] === null);
  await record(transaction, actor, accepted);
  const passedOver = obstacles.filter((obstacle) => obstacle !== null);
  return { kind: 'done', accepted: accepted.length, passedOver, unavailable: seen.size - reviewable.length };
}

function obstacleTo(text: Judged, seen: string | null, isBegun: boolean): PassedOver | null {
  const about = { writer: text.writer, open: text.newest };
  const change = changeSince(text, seen);
  if (change !== null) return { ...about, ...change };
  // Accepting would discard marks and remarks that this page did not show.
  return isBegun ? { ...about, why: 'begun' } : null;
}

async function record(transaction: Transaction, actor: Actor, texts: readonly Judged[]): Promise<void> {
  const outcome = 'accepted';
  const review = { reviewerId: actor.id, selfAssessed: false, marks: {}, remarks: [], reasons: '', createdAt: now() };
  const data = texts.map(({ id, cohortIds }) => ({ ...review, outcome, writingId: id, cohortIds }) as const);
  await transaction.review.createMany({ data });
  await announceReviews(transaction, actor, outcome, texts);
}
