/** The names and descriptions of the three modes, as learners see them. */
import type { Kata } from '../../../content/kata.ts';
import type { Mode } from '../../../contract/attempt.ts';
import { counted, ordinal } from '../../../contract/text/counted.ts';
import type { PageAttempt } from './page-attempt.ts';

export const modeNames: Record<Mode, string> = { practice: 'Practice', timed: 'Timed', 'from-memory': 'From memory' };

/** "You write only the `Process` class." Empty if an attempt from memory asks for the whole kata. */
export const memoryTask = ({ fromMemory }: Pick<Kata, 'fromMemory'>): string =>
  fromMemory ? `You write ${fromMemory.asks}.` : '';

/** What a mode gives, and whether it counts. Backticks mark code. */
export function modeLine(mode: Mode, kata: Pick<Kata, 'fromMemory' | 'required'>): string {
  const counts = kata.required ? 'A pass within the limit counts.' : 'This kata is optional.';
  switch (mode) {
    case 'practice':
      return 'Your latest work or the starter, with prompt and hints. Judged in full, but doesn’t count.';
    case 'timed':
      return `Starter code, prompt and hints. ${counts}`;
    case 'from-memory':
      return `${memoryTask(kata)} Signatures, but no prompt, hints, earlier work or pasting. ${counts}`.trim();
  }
}

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** "third", "21st" */
export const ordinalWord = (number: number): string => ordinals[number - 1] ?? ordinal(number);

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
