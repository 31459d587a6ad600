/** A page of one kata's waiting explanations, for a reviewer who accepts many at once. */
import type { Rubric } from '#content/prose/rubric.ts';
import { explanationsPerPage } from '#contract/teaching/review-limits.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readExplanations, type Explanation } from './explanation-versions.ts';
import { countWaiting, listWaiting } from './waiting.ts';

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
  const [total, rows] = await Promise.all([
    countWaiting(actor, filter),
    listWaiting(actor, filter, { after, take: explanationsPerPage }),
  ]);
  const ids = rows.map(({ id }) => id);
  const explanations = (await readExplanations(database(), actor, ids)).map(shownOf);
  if (explanations.length === 0) return { total, shown: null };
  return { total, shown: { rubric: rubricOf({ ...filter, incident: null }), explanations } };
}

function shownOf({ id, account, text, reviews, earlierReviews, begun }: Explanation): WaitingExplanation {
  const decoded = decodeWriting('explanation', text);
  const before = earlierReviews.findLast(({ outcome }) => outcome === 'returned');
  // An acceptance that arrived while this page was read is not shown, so it must not count as seen.
  const seen = reviews.findLast(({ selfAssessed, outcome }) => selfAssessed || outcome === 'returned');
  const said = before && !before.selfAssessed ? [before.reasons, ...before.remarks.map((remark) => remark.text)] : [];
  return {
    id,
    writer: account.name,
    sentence: decoded.kind === 'explanation' ? decoded.sentence : '',
    seen: seen?.id ?? null,
    returnedBy: seen && !seen.selfAssessed ? seen.by : null,
    writerSawKey: [...earlierReviews, ...reviews].some(({ selfAssessed }) => selfAssessed),
    returnedFor: said.filter((each) => each !== ''),
    begun,
  };
}
