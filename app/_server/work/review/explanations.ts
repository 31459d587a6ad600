/** A page of one kata's waiting explanations. Accepting all of them takes no more statements than accepting one. */
import { z } from 'zod';
import type { Rubric } from '#content/prose/rubric.ts';
import { standaloneName } from '#contract/attempt/draft.ts';
import { explanationsPerPage } from '#contract/teaching/review-limits.ts';
import { now } from '#domain/clock.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { countWaiting, listWaiting } from '#domain/work/writing/queue.ts';
import { changeSince, type ChangeSince } from '#domain/work/writing/state.ts';
import { idList, listReadable, lockJudged, readTexts, type Judged } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { WritingText } from '#domain/writing/texts.ts';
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

type Transaction = Prisma.TransactionClient;

export interface WaitingExplanation {
  id: string;
  writer: string;
  sentence: string;
  /** Its latest review, which is its writer's own or another cohort's return. Null if it has none. */
  seen: string | null;
  /** Its writer has assessed this version or an earlier one, and so has seen the key. */
  writerSawKey: boolean;
  /** What an instructor said about the previous version, when they returned it. */
  returnedFor: string[];
  /** Who returned this version for another cohort. Null if nobody did. */
  returnedBy: string | null;
  /** The reviewer has an unsent review of it. */
  begun: boolean;
}

export interface ExplanationsPage {
  /** All that wait, on any page. */
  total: number;
  /** Null if the page is empty, because a reviewer sees a key only beside a text. */
  shown: { rubric: Rubric; explanations: WaitingExplanation[] } | null;
}

/** Oldest first, from the one that follows `after`. */
export async function selectExplanationsPage(
  actor: Actor,
  { kata, cohort, section, after }: { kata: string; cohort?: string; section?: string; after?: string },
): Promise<ExplanationsPage> {
  const filter = { cohort, section, kind: 'explanation', kata } as const;
  const viewer = asViewer(actor);
  const [total, rows] = await Promise.all([
    countWaiting(viewer, filter),
    listWaiting(viewer, filter, { after, take: explanationsPerPage }),
  ]);
  const judged = await listReadable(viewer, idList(rows));
  const [texts, isBegun] = await Promise.all([readTexts(viewer, judged), selectBegun(viewer)]);
  const explanations = judged.map((one) => ({ ...waitingExplanation(one, texts.get(one.id)!), begun: isBegun(one) }));
  if (explanations.length === 0) return { total, shown: null };
  return { total, shown: { rubric: rubricOf({ ...filter, incident: null }), explanations } };
}

/** Tells whether the viewer has an unsent review of a text. */
async function selectBegun({ database, id: accountId }: Viewer): Promise<(writing: Judged) => boolean> {
  const drafts = await database.standaloneDraft.findMany({ where: { accountId }, select: { text: true } });
  return ({ nextReview }) => drafts.some(({ text }) => text === standaloneName(nextReview));
}

function waitingExplanation({ id, writer, reviews, earlierReviews }: Judged, text: WritingText) {
  const before = earlierReviews.findLast(({ outcome }) => outcome === 'returned');
  // An acceptance that arrived while this page was read is not shown, so it must not count as seen.
  const seen = reviews.findLast(({ selfAssessed, outcome }) => selfAssessed || outcome === 'returned');
  const said = before && !before.selfAssessed ? [before.reasons, ...before.remarks.map((remark) => remark.text)] : [];
  return {
    id,
    writer,
    sentence: text.kind === 'explanation' ? text.sentence : '',
    seen: seen?.id ?? null,
    returnedBy: seen && !seen.selfAssessed ? seen.by : null,
    writerSawKey: [...earlierReviews, ...reviews].some(({ selfAssessed }) => selfAssessed),
    returnedFor: said.filter((each) => each !== ''),
  };
}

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
