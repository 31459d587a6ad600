/** What a text's page gives its desk. */
import type { Reviewed } from '#server/review/record-judgement.ts';
import type { SelfAssessmentGiven } from '#server/review/record-review.ts';
import type { WritingDetail } from '#server/writing/queries.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import type { Quoted } from '#ui/prose/quotation-state.tsx';

export interface WritingDeskProps {
  /** The writer's id. */
  account: string;
  writing: WritingDetail;
  /** The server's draft of an unfinished self-assessment. */
  draft: ServerDraft | null;
  name: string;
  quoted: Quoted | undefined;
  onAssess(given: SelfAssessmentGiven): Promise<Reviewed>;
}
