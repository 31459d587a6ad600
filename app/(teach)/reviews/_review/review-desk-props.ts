/** What the review page gives its desk. */
import type { ReactNode } from 'react';
import type { Rubric } from '#content/prose/rubric.ts';
import type { StandaloneText } from '#contract/attempt/draft.ts';
import type { ReturnCost } from '#server/work/review/return-costs.ts';
import type { SavedRemark } from '#server/work/review/saved-remarks.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import type { Quoted } from '#ui/prose/quotation-state.tsx';
import type { QueueView } from '../_queue/queue-view.ts';
import type { EarlierReview } from './earlier-reviews.tsx';

export interface ReviewDeskProps {
  /** The reviewer's id. */
  account: string;
  /** Identifies this review, with the server's draft of it. */
  unsent: { text: StandaloneText; draft: ServerDraft | null };
  queue: QueueView;
  writing: WritingDetail;
  rubric: Rubric;
  name: string;
  quoted: Quoted | undefined;
  reviews: readonly EarlierReview[];
  /** The changes since the previous version. Null for a first version. */
  changes: ReactNode;
  /** A link to what belongs with the text, such as an argument's code. */
  related: ReactNode;
  returnCosts: readonly ReturnCost[];
  /** A colleague had this text open first. */
  heldElsewhere: boolean;
  savedRemarks: readonly SavedRemark[];
}
