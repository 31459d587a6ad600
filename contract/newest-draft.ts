/** GET /api/drafts/[attempt] without a revision: what an editor opens with now, however old its page is. */
import { z } from 'zod';
import { attemptNewsSchema } from './attempt-events.ts';
import { draftSchema, proseSchema } from './draft.ts';
import { languageSchema } from './languages.ts';

export const newestDraftSchema = z.object({
  /** The newest revision; null before the first. */
  draft: draftSchema.nullable(),
  /** The newest text in each language, also where it was handed in after the draft was saved. */
  work: z.object({
    /** The one that was written last; null where the kata is prose. */
    language: languageSchema.nullable(),
    sources: z.partialRecord(languageSchema, z.string()),
    prose: proseSchema.nullable(),
  }),
  /** How the attempt stands, as its event stream would say. */
  attempt: attemptNewsSchema,
});
export type NewestDraft = z.infer<typeof newestDraftSchema>;

/** The newest text in each language, and the newest prose. */
export type Work = NewestDraft['work'];
