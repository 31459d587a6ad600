/** The part of a key that the site applies by itself: a verdict on each choice that an answer may begin with. */

/** From best to worst. */
export const claimVerdicts = ['right', 'defensible', 'wrong'] as const;
export type ClaimVerdict = (typeof claimVerdicts)[number];

/** By choice. One that is not listed is wrong. `why` is plain text, and may be empty. */
export type ClaimKey = Readonly<Record<string, { verdict: ClaimVerdict; why: string }>>;

/** What a learner may see of a key once they have answered one question. */
export interface QuestionKey {
  claimKey: ClaimKey;
  /** Plain text: why the right choices hold. An instructor gives that per choice instead, in `claimKey`. */
  whyRight?: string | undefined;
  /** Markdown. An instructor's incident has no model answer per question. */
  answer?: string;
  /** The report's line, word for word. */
  quote?: string | undefined;
}
