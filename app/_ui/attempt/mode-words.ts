/** The names and descriptions of the three modes, as learners see them. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { counted, ordinal } from '#contract/text/counted.ts';
import type { PageAttempt } from './page-attempt.ts';

export const modeNames: Record<Mode, string> = { practice: 'Practice', timed: 'Timed', 'from-memory': 'From memory' };

/** "You write only the first stage, `Process`." Empty if an attempt from memory asks for the whole kata. */
export const memoryTask = ({ fromMemory }: Pick<Kata, 'fromMemory'>): string =>
  fromMemory ? `You write ${fromMemory.asks}.` : '';

/** A mode that a start form offers. `line` says what it gives and what a pass earns, and backticks mark code. */
export interface Offer {
  mode: Mode;
  line: string;
}

/**
 * What a clock can still earn in the learner's courses. `untimed`: the same as practice. `from-memory`: no other kind of
 * pass is missing. `exam`: nothing, because only an exam earns the points.
 */
export type OpenPoints = 'none' | 'untimed' | 'whole' | 'shares' | 'from-memory' | 'exam';

/** Whether there are points to earn, but not in practice or overtime. */
export const needsClock = (points: OpenPoints): boolean => points !== 'none' && points !== 'untimed';

type OfferedKata = Pick<Kata, 'fromMemory'>;

export function codingOffers(kata: OfferedKata, points: OpenPoints): Offer[] {
  const bare = 'The types, but no task or hints.';
  return [
    { mode: 'practice', line: `With the task and hints. Leave and come back at any time. ${practiceLine(points)}` },
    { mode: 'timed', line: `A fresh file, with the task and hints. ${clockWorth(kata, 'timed', points)}` },
    { mode: 'from-memory', line: `${memoryTask(kata)} ${bare} ${clockWorth(kata, 'from-memory', points)}`.trim() },
  ];
}

const practiceLine = (points: OpenPoints): string =>
  points === 'untimed'
    ? 'It earns your points.'
    : `A pass earns the mark “solved”${needsClock(points) ? ', but no points' : ''}.`;

function clockWorth(kata: OfferedKata, mode: Mode, points: OpenPoints): string {
  const forPoints = 'A pass within the limit goes towards your points.';
  const inPart = mode === 'from-memory' && kata.fromMemory;
  switch (points) {
    case 'none':
      return `A pass within the limit earns “${mode === 'timed' ? 'in time' : 'from memory'}”.`;
    case 'untimed':
      return inPart ? 'That earns no points.' : 'It earns the same points as practice.';
    case 'whole':
      return inPart ? 'Your points also need a whole timed pass.' : forPoints;
    case 'shares':
      return inPart
        ? 'A pass earns “from memory”, but no share of the points.'
        : 'Stages that pass within the limit earn points.';
    case 'from-memory':
      return mode === 'from-memory' ? forPoints : 'Another timed pass adds no points.';
    case 'exam':
      return 'This isn’t the exam, so it earns no points.';
  }
}

export const clockTerms = 'When time is up, your work is submitted, even if you have closed the browser.';

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** "third", "21st" */
export const ordinalWord = (number: number): string => ordinals[number - 1] ?? ordinal(number);

/** "Your third attempt". `last` is the learner's latest attempt at the kata. */
export const nextAttemptName = (last: Pick<PageAttempt, 'number'> | undefined): string =>
  `Your ${ordinalWord((last?.number ?? 0) + 1)} attempt`;

/** "Timed, third attempt" */
export const attemptName = ({ mode, number, exam }: Pick<PageAttempt, 'mode' | 'number' | 'exam'>): string =>
  exam ? (exam.isTrial ? 'Exam trial' : 'Exam') : `${modeNames[mode]}, ${ordinalWord(number)} attempt`;

/** "10 min added by A. Okonkwo". Several grants are summed. Null if there are none. */
export function grantedText(grants: PageAttempt['minutesGranted']): string | null {
  const minutes = grants.reduce((sum, grant) => sum + grant.minutes, 0);
  if (minutes === 0) return null;
  const names = [...new Set(grants.map(({ by }) => by))];
  return `${minutes} min added by ${names.join(' and ')}`;
}

/** Announces a rise in the granted minutes. The total makes a second, equal grant change the live region's text. */
export function grantNews(minutesBefore: number, minutes: number): string {
  if (minutes <= minutesBefore) return '';
  const total = minutesBefore > 0 ? `, ${minutes} in all` : '';
  return `${counted(minutes - minutesBefore, 'minute')} added to your time${total}.`;
}

/** Ends a sentence about a kata's limit with the extra time granted to this learner in advance. */
export const extraText = (minutes: number): string =>
  minutes === 0 ? '' : `, plus your ${counted(minutes, 'extra minute')}`;
