/** The shape of a listed incident's key. app/_server/work/writing/policy.ts decides who sees it, and when. */

/** By choice (../questions.yaml): one or two plain sentences for the learner who made it. */
type Reasons = Readonly<Record<string, string>>;

interface AnswerKey {
  /** The choices that the model answer argues for. */
  right: readonly string[];
  /** One or two plain sentences on why those hold. They follow their names, for a wrong choice that is not `tempting`. */
  whyRight: string;
  /** Other readings that the report supports. A file may leave it out. */
  defensible: Reasons;
  /** Every other choice is wrong, and these are the likeliest mistakes. */
  tempting: Reasons;
  /** Markdown, in our words. */
  answer: string;
  /** What tells “met” from “partly”. */
  lookFor: readonly string[];
  /**
   * The report's line, word for word. P: read on the publisher’s own page or in its repository. A: read in an archived
   * copy. Lines that we know only second-hand are left out.
   */
  quote?: { text: string; tag: 'P' | 'A' };
}

export interface Key {
  /** Its file's name. */
  incident: string;
  /** One for each of `questions`, in that order. The file gives each under its question's id. */
  questions: readonly [AnswerKey, AnswerKey, AnswerKey, AnswerKey, AnswerKey, AnswerKey];
  /** Facts that analyses often get wrong, with the reason if it is short. */
  traps: readonly string[];
}
