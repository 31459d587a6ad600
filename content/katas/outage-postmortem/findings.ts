/**
 * The findings from checking an analysis. Each names the check and its state, and tells the author what to do in one
 * sentence.
 */
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { isClaimed, type Claims } from './claims.ts';
import { questions } from './questions.ts';
import { standsIn } from './quotation.ts';

/** For all six answers together. The quotation field doesn't count, and practice has no minimum. */
export const totalWords = { least: 400, most: 1200 } as const;

/**
 * At the deadline, an analysis of this many words is reviewed whatever else it lacks. Outside a cohort that shows the
 * key, which a few lines must not buy.
 */
export const leastWordsForReview = 200;

/**
 * “No” with a reason takes two short sentences, about twenty words, while a bare verdict takes fewer than ten. Six such
 * answers make only 120 words, so the total still demands more on the questions that matter.
 */
export const leastWordsPerAnswer = 20;

/**
 * Four words distinguish a report's line from a common phrase. Sixty is about the longest sentence that still counts as
 * a line.
 */
export const quotationWords = { least: 4, most: 60 } as const;

/**
 * `blocks` means the finding prevents submission. Only problems that the author can fix block: a quotation that isn't
 * found is left to the reviewer, because the stored report may be wrong.
 */
export type Finding = { blocks: boolean; message: string } & (
  | { check: 'size'; state: 'too-long'; field: string; size: number; limit: number }
  | { check: 'incident'; state: 'held' | 'missing' }
  | {
      check: 'answers';
      state: 'held' | 'missing';
      answered: number;
      /** Question numbers, from 1. */ open: number[];
    }
  | { check: 'words'; state: 'held' | 'too-few' | 'too-many'; words: number; least: number }
  | { check: 'quotation'; state: 'missing' | 'too-short' | 'too-long'; words: number }
  | { check: 'verbatim'; state: Verbatim }
  | { check: 'claims'; state: 'held' | 'missing'; open: number[] }
);

export const figure = new Intl.NumberFormat('en');

/** "questions 2 and 5". */
export const numbered = (noun: string, numbers: readonly number[]): string =>
  `${noun}${numbers.length === 1 ? '' : 's'} ${withAnd(numbers.map(String))}`;

/** The finding for a field that is too long. */
export const tooLong = (field: string, size: number, limit: number): string =>
  `${field} has ${figure.format(size)} characters; the limit is ${figure.format(limit)}.`;

export const incidentFinding = (incident: string): Finding =>
  incident === ''
    ? { check: 'incident', state: 'missing', blocks: true, message: 'Choose an incident.' }
    : { check: 'incident', state: 'held', blocks: false, message: 'Incident chosen.' };

/** `words` holds each answer's word count. */
export function answersFinding(words: readonly number[]): Finding {
  const open = words.flatMap((count, index) => (count < leastWordsPerAnswer ? [index + 1] : []));
  const answered = words.length - open.length;
  const about = { check: 'answers', answered, open } as const;
  if (open.length === 0) return { ...about, state: 'held', blocks: false, message: 'All six questions are answered.' };
  const numbers = withAnd(open.map(String));
  const which = open.length === 1 ? `Question ${numbers} needs an answer` : `Questions ${numbers} need answers`;
  const message = `${which} of at least ${leastWordsPerAnswer} words. Even a no needs a reason.`;
  return { ...about, state: 'missing', blocks: true, message };
}

/** `words` is the total for all answers. */
export function wordsFinding(words: number, least: number): Finding {
  const { most } = totalWords;
  const range = least === 0 ? `up to ${figure.format(most)}` : `${least} to ${figure.format(most)} required`;
  const soFar = `${counted(words, 'word')} (${range})`;
  const about = { check: 'words', words, least } as const;
  if (words < least)
    return { ...about, state: 'too-few', blocks: true, message: `${soFar}: ${figure.format(least - words)} to go.` };
  if (words > most)
    return { ...about, state: 'too-many', blocks: true, message: `${soFar}: ${figure.format(words - most)} too many.` };
  return { ...about, state: 'held', blocks: false, message: `${soFar}.` };
}

/** `words` is the quotation's word count. Null if that is in range, because only the report can confirm a quotation. */
export function quotationFinding(words: number): Finding | null {
  const { least, most } = quotationWords;
  const about = { check: 'quotation', words } as const;
  if (words === 0)
    return {
      ...about,
      state: 'missing',
      blocks: true,
      message: 'Copy one line of the report into the quotation field, word for word.',
    };
  const has = `The quotation has ${counted(words, 'word')}`;
  if (words < least) return { ...about, state: 'too-short', blocks: true, message: `${has}: quote ${least} or more.` };
  if (words > most)
    return { ...about, state: 'too-long', blocks: true, message: `${has}: shorten it to ${most} or fewer.` };
  return null;
}

/** Whether a quotation occurs in the report. `not-checked` means the operator hasn't imported the report. */
export type Verbatim = 'held' | 'not-found' | 'not-checked';

const verbatimMessages: Record<Verbatim, string> = {
  held: 'Quotation found word for word in the report.',
  'not-found': 'Quotation not found in the stored report. Try quoting one unbroken passage. You can still submit.',
  'not-checked': 'Quotation not checked: the report is not stored here.',
};

export const verbatimFinding = (state: Verbatim): Finding => ({
  check: 'verbatim',
  state,
  blocks: false,
  message: verbatimMessages[state],
});

/** `publisherText` is undefined or blank if the operator hasn't imported the report. */
export function compareQuotation(quotation: string, publisherText: string | undefined): Verbatim {
  if (publisherText === undefined || publisherText.trim() === '') return 'not-checked';
  return standsIn(quotation, publisherText) ? 'held' : 'not-found';
}

export function claimsFinding(claims: Claims | undefined): Finding {
  const open = questions.flatMap((question, index) => (isClaimed(question, claims) ? [] : [index + 1]));
  const about = { check: 'claims', open } as const;
  if (open.length === 0) return { ...about, state: 'held', blocks: false, message: 'All six claims are made.' };
  const which = numbered('question', open);
  const more = open.includes(6) ? ' Question 6 takes two concepts.' : '';
  return { ...about, state: 'missing', blocks: true, message: `Choose your claim for ${which}.${more}` };
}
