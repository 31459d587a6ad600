/** What the revision page gives its desk. */
import type { WritingDetail } from '#server/work/writing/queries.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';

export interface ReviseDeskProps {
  account: string;
  writing: WritingDetail;
  name: string;
  draft: ServerDraft | null;
  stored: boolean;
}
