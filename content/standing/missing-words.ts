/** Names what a grade still lacks, alike for learners and instructors. Pure, and shared with the browser. */
import { withAnd } from '#contract/text/lists.ts';

const phrases = {
  pass: 'a timed pass',
  'from-memory': 'a pass from memory',
  argument: 'an argument in the attempt that passes',
  'new-argument': 'a revised argument',
  analyses: 'timed analyses of two incidents',
  'second-analysis': 'a timed analysis of another incident',
  'new-analysis': 'a revised analysis',
  // Released gradebook exports hold these two phrases, so they keep the older name for a sentence.
  sentence: 'the one-sentence explanation',
  'new-sentence': 'a revised explanation',
  review: 'an instructor’s review',
} as const;

export type Missing = keyof typeof phrases;

const untimedPhrases: Record<Missing, string> = {
  ...phrases,
  pass: 'a pass',
  analyses: 'analyses of two incidents',
  'second-analysis': 'an analysis of another incident',
};

/** "a timed pass and the one-sentence explanation". */
export const missingWords = ({
  missing,
  untimed,
}: {
  missing: readonly Missing[];
  untimed?: true | undefined;
}): string => withAnd(missing.map((one) => (untimed ? untimedPhrases : phrases)[one]));
