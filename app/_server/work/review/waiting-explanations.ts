/** A page of one kata's waiting explanations, for a reviewer who accepts many at once. */
import type { Rubric } from '#content/prose/rubric.ts';
import { standaloneName } from '#contract/attempt/draft.ts';
import { explanationsPerPage } from '#contract/teaching/review-limits.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { countWaiting, listWaiting } from '#domain/work/writing/queue.ts';
import { listJudged, readTexts, type Judged } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { WritingText } from '#domain/writing/texts.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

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
  const judged = await listJudged(
    viewer,
    rows.map(({ id }) => id),
  );
  const [texts, isBegun] = await Promise.all([readTexts(viewer, judged), selectBegun(viewer)]);
  const explanations = judged.map((one) => ({ ...waitingExplanation(one, texts.get(one.id)!), begun: isBegun(one) }));
  if (explanations.length === 0) return { total, shown: null };
  return { total, shown: { rubric: rubricOf({ ...filter, incident: null }), explanations } };
}

/** Tells whether the viewer has an unsent review of a text. */
export async function selectBegun({ database, id: accountId }: Viewer): Promise<(writing: Judged) => boolean> {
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
