/**
 * The JSON requests and answers of PUT /api/drafts/[attempt], and of PUT /api/drafts/leisure/[kind]/[of] for texts
 * outside an attempt. Times are ms since 1970, by the server's clock.
 */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { dayMs } from '../time-units.ts';
import { ends } from './attempt.ts';

/**
 * The limit for a draft's source and for its prose, each in bytes of UTF-8. It exceeds a submission's, so that code
 * is safe while its author shortens it.
 */
export const draftLimitBytes = 256 * 1024;

export const draftTooLarge = `Your work is over the ${draftLimitBytes / 1024} KiB limit. It’s kept only in this browser until you shorten it.`;

/**
 * The prose that a kata wants beside its code or instead of it: a flat object in the kata's own shape. Fields are
 * validated on submission.
 */
export const proseSchema = z.record(z.string().max(40), z.union([z.string(), z.null(), z.array(z.string()).max(50)]));
export type Prose = z.infer<typeof proseSchema>;

/** Compares prose, ignoring field order and empty fields. `{}` equals null. */
export const sameProse = (a: Prose | null, b: Prose | null): boolean => proseKey(a) === proseKey(b);

const proseKey = (prose: Prose | null): string =>
  JSON.stringify(
    Object.entries(prose ?? {})
      .filter(([, value]) => value !== '' && value !== null)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );

/** A day, in which anyone could type a whole source. */
export const unsavedMsMax = dayMs;

/** How long the editor has held unsaved changes, in ms. Text typed during that time does not count as pasted. */
export const unsavedMsSchema = z
  .number()
  .nonnegative()
  .transform((ms) => Math.min(Math.round(ms), unsavedMsMax))
  .default(0);

export const draftSaveSchema = z.object({
  /** Identifies the editor for as long as its page is open. */
  tab: z.uuid(),
  /** The revision that this tab has last seen; 0 before the first. */
  base: z.number().int().min(0).max(1_000_000_000),
  /** Null for prose, although pages from earlier versions send a language. */
  language: languageSchema.nullable(),
  source: z.string(),
  prose: proseSchema.nullish(),
  unsavedMs: unsavedMsSchema,
});
export type DraftSave = z.input<typeof draftSaveSchema>;

/** A standalone draft holds only prose. */
export const standaloneSaveSchema = draftSaveSchema.pick({ tab: true, base: true }).extend({ prose: proseSchema });

/** A text written outside an attempt. Once submitted, it becomes a writing or a review. */
export const standaloneTextSchema = z.discriminatedUnion('kind', [
  /** The first explanation of a kata. */
  z.object({ kind: z.literal('explanation'), kata: z.string().max(100) }),
  /** The new version of a writing that was returned, explanations included. */
  z.object({ kind: z.literal('again'), writing: z.uuid() }),
  /** A reviewer's first review of a writing. */
  z.object({ kind: z.literal('review'), writing: z.uuid() }),
  /** The same reviewer's next review, after `review`. */
  z.object({ kind: z.literal('review-again'), review: z.uuid() }),
  /** The writer's own marks, if nobody else reviews the writing. */
  z.object({ kind: z.literal('assessment'), writing: z.uuid() }),
]);
export type StandaloneText = z.infer<typeof standaloneTextSchema>;

/**
 * A URL-safe name that is unique among its writer's texts: `explanation/raft-election`, or `again/` and the returned
 * writing's id.
 */
export const standaloneName = (text: StandaloneText): string => `${text.kind}/${encodeURIComponent(subjectOf(text))}`;

function subjectOf(text: StandaloneText): string {
  switch (text.kind) {
    case 'explanation':
      return text.kata;
    case 'again':
    case 'review':
    case 'assessment':
      return text.writing;
    case 'review-again':
      return text.review;
  }
}

export const draftSchema = z.object({
  revision: z.number().int().positive(),
  tab: z.uuid(),
  language: languageSchema.nullable(),
  source: z.string(),
  prose: proseSchema.nullable(),
  savedAt: z.number(),
});
export type Draft = z.infer<typeof draftSchema>;

/** The longest that the server asks an editor to leave between two automatic saves. */
export const slowestPaceMs = 10_000;

export const draftAnswerSchema = z.discriminatedUnion('kind', [
  /** 200. */
  z.object({
    kind: z.literal('saved'),
    /** The attempt that received the draft; null for a standalone draft. */
    attempt: z.uuid().nullable(),
    revision: z.number().int(),
    savedAt: z.number(),
    /** Present if the site is busy: leave this long before the next automatic save. */
    nextSaveMs: z.number().nonnegative().optional(),
  }),
  /** 409: another editor has saved since. Nothing was written. */
  z.object({ kind: z.literal('diverged'), attempt: z.uuid().nullable(), theirs: draftSchema }),
  /**
   * 410: this attempt accepts no more work. `current` is the kata's attempt that does, if any. All fields are null for
   * a standalone draft.
   */
  z.object({
    kind: z.literal('ended'),
    end: z.enum(ends).nullable(),
    endedAt: z.number().nullable(),
    current: z.uuid().nullable(),
  }),
  /** 400, 401, 403, 404, 413 and 415: retrying will not help. 429 and 503: retry after `Retry-After`. */
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
export type DraftAnswer = z.infer<typeof draftAnswerSchema>;
