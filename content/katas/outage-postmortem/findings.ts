/** What a check of an analysis may find: each finding says what was looked at, how it stands, and what to do, in a sentence for the author. */
import { counted } from '../../../contract/text/counted.ts';
import { isConceptId } from '../../concepts/concept-ids.ts';
import { standsIn } from './quotation.ts';

/** Over all six answers; the quotation in its own field does not count. */
export const totalWords = { least: 400, most: 1200 } as const;

/**
 * For one answer. “No” with its reason takes two short sentences, about twenty words; a bare verdict takes fewer than ten. Six answers of
 * this length are 120 words, so the total still asks for more wherever there is something to say.
 */
export const leastWordsPerAnswer = 20;

/** Four words tell a line of a report from a common phrase; sixty are about the longest sentence that one would call a line. */
export const quotationWords = { least: 4, most: 60 } as const;

/**
 * `blocks`: with this finding the analysis is not handed in. Only what its author can mend blocks: a quotation that is not found may be
 * right, as the stored report may be wrong, and is for the reviewer to look at.
 */
export type Finding = { blocks: boolean; message: string } & (
  | { check: 'size'; state: 'too-long'; field: string; size: number; limit: number }
  | { check: 'incident'; state: 'held' | 'missing' }
  | {
      check: 'answers';
      state: 'held' | 'missing';
      answered: number;
      /** Numbers of questions, from 1. */ open: number[];
    }
  | { check: 'words'; state: 'held' | 'too-few' | 'too-many'; words: number }
  | { check: 'quotation'; state: 'held' | 'missing' | 'too-short' | 'too-long'; words: number }
  | { check: 'verbatim'; state: Verbatim }
  | { check: 'concepts'; state: 'held' | 'missing' | 'unknown'; cited: number }
);

const figure = new Intl.NumberFormat('en');
const listed = new Intl.ListFormat('en', { type: 'conjunction' });

/** What is said of a field that is longer than it may be; `unit` in the plural. */
export const tooLong = (field: string, size: number, limit: number, unit = 'characters'): string =>
  `${field} has ${figure.format(size)} ${unit}; the limit is ${figure.format(limit)}.`;

export const incidentFinding = (incident: string): Finding =>
  incident === ''
    ? { check: 'incident', state: 'missing', blocks: true, message: 'Choose an incident.' }
    : { check: 'incident', state: 'held', blocks: false, message: 'Incident chosen.' };

/** `words`: of each answer. */
export function answersFinding(words: readonly number[]): Finding {
  const open = words.flatMap((count, index) => (count < leastWordsPerAnswer ? [index + 1] : []));
  const answered = words.length - open.length;
  const about = { check: 'answers', answered, open } as const;
  if (open.length === 0) return { ...about, state: 'held', blocks: false, message: 'All six questions are answered.' };
  const numbers = listed.format(open.map(String));
  const which = open.length === 1 ? `Question ${numbers} needs an answer` : `Questions ${numbers} need answers`;
  const message = `${which} of at least ${leastWordsPerAnswer} words. Even a no needs a reason.`;
  return { ...about, state: 'missing', blocks: true, message };
}

/** `words`: of all answers. */
export function wordsFinding(words: number): Finding {
  const { least, most } = totalWords;
  const soFar = `${counted(words, 'word')} (${least} to ${figure.format(most)} required)`;
  const about = { check: 'words', words } as const;
  if (words < least)
    return { ...about, state: 'too-few', blocks: true, message: `${soFar}: ${figure.format(least - words)} to go.` };
  if (words > most)
    return { ...about, state: 'too-many', blocks: true, message: `${soFar}: ${figure.format(words - most)} too many.` };
  return { ...about, state: 'held', blocks: false, message: `${soFar}.` };
}

/** `words`: of the quotation. */
export function quotationFinding(words: number): Finding {
  const { least, most } = quotationWords;
  const about = { check: 'quotation', words } as const;
  if (words === 0)
    return { ...about, state: 'missing', blocks: true, message: 'Quote one line of the report, word for word.' };
  const has = `The quotation has ${counted(words, 'word')}`;
  if (words < least) return { ...about, state: 'too-short', blocks: true, message: `${has}: quote ${least} or more.` };
  if (words > most)
    return { ...about, state: 'too-long', blocks: true, message: `${has}: shorten it to ${most} or fewer.` };
  return { ...about, state: 'held', blocks: false, message: 'Quotation added.' };
}

/** How a quotation stands to the report. `not-checked`: the operator has imported none. */
export type Verbatim = 'held' | 'not-found' | 'not-checked';

const verbatimMessages: Record<Verbatim, string> = {
  held: 'Found word for word in the report.',
  'not-found':
    'Not found in the stored report. Try quoting one unbroken passage. You can still submit: the reviewer will check the quotation.',
  'not-checked': 'Not checked: the report is not stored here.',
};

export const verbatimFinding = (state: Verbatim): Finding => ({
  check: 'verbatim',
  state,
  blocks: false,
  message: verbatimMessages[state],
});

/** `publisherText`: undefined or blank where the operator has imported none. */
export function compareQuotation(quotation: string, publisherText: string | undefined): Verbatim {
  if (publisherText === undefined || publisherText.trim() === '') return 'not-checked';
  return standsIn(quotation, publisherText) ? 'held' : 'not-found';
}

export function conceptsFinding(ids: readonly string[]): Finding {
  const known = ids.filter(isConceptId);
  const about = { check: 'concepts', cited: new Set(known).size } as const;
  const strangers = ids.length - known.length;
  if (strangers > 0)
    return { ...about, state: 'unknown', blocks: true, message: `Not in the glossary: ${counted(strangers, 'cited concept')}.` }; // prettier-ignore
  if (about.cited === 0)
    return { ...about, state: 'missing', blocks: true, message: 'Cite at least one of the fifteen concepts.' };
  return { ...about, state: 'held', blocks: false, message: `${about.cited} of 15 concepts cited.` };
}
