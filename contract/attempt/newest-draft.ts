/** GET /api/drafts/[attempt] without a revision: the current content for an editor, however old its page is. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { attemptNewsSchema } from './attempt-events.ts';
import { draftSchema, proseSchema } from './draft.ts';

export const newestDraftSchema = z.object({
  /** The newest revision; null before the first. */
  draft: draftSchema.nullable(),
  /** The newest text in each language, including one submitted after the draft was saved. */
  work: z.object({
    /** The language last written in; null for prose. */
    language: languageSchema.nullable(),
    /** TypeScript and JavaScript fall back on their starters. Other languages appear once the learner writes in them. */
    sources: z.partialRecord(languageSchema, z.string()),
    prose: proseSchema.nullable(),
  }),
  /** The attempt's state, as its event stream would report it. */
  attempt: attemptNewsSchema,
});
export type NewestDraft = z.infer<typeof newestDraftSchema>;

/** The newest text in each language, and the newest prose. */
export type Work = NewestDraft['work'];
