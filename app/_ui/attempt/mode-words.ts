/** The names and descriptions of the three modes, as learners see them. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { counted, ordinal } from '#contract/text/counted.ts';
import type { PageAttempt } from './page-attempt.ts';

export const modeNames: Record<Mode, string> = { practice: 'Practice', timed: 'Timed', 'from-memory': 'From memory' };

/** "You write only the first stage, `Process`." Empty if an attempt from memory asks for the whole kata. */
export const memoryTask = ({ fromMemory }: Pick<Kata, 'fromMemory'>): string =>
  fromMemory ? `You write ${fromMemory.asks}.` : '';

/** A mode that a start form offers. `line` says what it gives and whether it counts, and backticks mark code. */
export interface Offer {
  mode: Mode;
  line: string;
}

export function codingOffers(kata: Pick<Kata, 'fromMemory' | 'required' | 'variantOf'>): Offer[] {
  const optional = kata.variantOf ? 'A pass within the limit counts towards Fluent.' : 'This kata is optional.';
  const counts = kata.required ? 'A pass within the limit counts.' : optional;
  const bare = 'Signatures, but no prompt, hints, earlier work or pasting.';
  return [
    {
      mode: 'practice',
      line: 'Your latest work or the starter, with prompt and hints. Judged in full, but doesn’t count.',
    },
    { mode: 'timed', line: `Starter code, prompt and hints. ${counts}` },
    { mode: 'from-memory', line: `${memoryTask(kata)} ${bare} ${counts}`.trim() },
  ];
}

export const clockTerms =
  'The clock runs on the server. Your work is saved as you type and submitted when time is up, even if you close the browser.';

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** "third", "21st" */
export const ordinalWord = (number: number): string => ordinals[number - 1] ?? ordinal(number);

/** "Your third attempt". `last` is the learner's latest attempt at the kata. */
export const nextAttemptName = (last: Pick<PageAttempt, 'number'> | undefined): string =>
  `Your ${ordinalWord((last?.number ?? 0) + 1)} attempt`;

/** "Timed, third attempt" */
export const attemptName = ({ mode, number }: Pick<PageAttempt, 'mode' | 'number'>): string =>
  `${modeNames[mode]}, ${ordinalWord(number)} attempt`;

/** "10 min added by A. Okonkwo". Several grants are summed. Null if there are none. */
export function grantedText(grants: PageAttempt['minutesGranted']): string | null {
  const minutes = grants.reduce((sum, grant) => sum + grant.minutes, 0);
  if (minutes === 0) return null;
  const names = [...new Set(grants.map(({ by }) => by))];
  return `${minutes} min added by ${names.join(' and ')}`;
}

/** Ends a sentence about a kata's limit with the extra time granted to this learner in advance. */
export const extraText = (minutes: number): string =>
  minutes === 0 ? '' : `, plus your ${counted(minutes, 'extra minute')}`;
