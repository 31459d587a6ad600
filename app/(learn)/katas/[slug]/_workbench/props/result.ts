/** Sentences that sum up an attempt. Pure. */
import { isGivenUp } from '#content/standing/evidence.ts';
import { familyMarkNames, type FamilyMark } from '#content/standing/family-marks.ts';
import type { RequirementStanding, WhyNot } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { ordinalWord } from '#ui/attempt/mode-words.ts';

/** How many attempts a page reads: more than a personal best needs. */
export const attemptsMax = 200;

const wasGivenUp = ({ mode, state }: AttemptRow): boolean =>
  isGivenUp({ mode, end: state.kind === 'ended' ? state.end : null });

/**
 * The fastest time in milliseconds among attempts that count: timed, passed whole within the limit and not given up.
 * Null if there are none.
 */
export function personalBestMs(attempts: readonly AttemptRow[]): number | null {
  const times = attempts.flatMap((one) =>
    one.mode !== 'practice' && one.passed?.inTime && one.passed.part === null && !wasGivenUp(one)
      ? [one.passed.usedMs]
      : [],
  );
  return times.length === 0 ? null : Math.min(...times);
}

/** "Passed in 12:41 of 20:00. New best time. Your previous best was 14:02. 2 hints used." Null before a pass. */
export function passedSentence(attempt: AttemptRow, attempts: readonly AttemptRow[]): string | null {
  const { passed, mode, startedAt, deadlineAt } = attempt;
  if (passed === null) return null;
  if (wasGivenUp(attempt)) return 'Your code passed before that. Submit it again to solve the kata.';
  const sentences: string[] = [];
  if (mode === 'practice' || deadlineAt === null) sentences.push('Passed in practice.');
  else if (!passed.inTime)
    sentences.push(`Passed in overtime, ${clockText(passed.at.getTime() - deadlineAt.getTime())} after the deadline.`);
  else {
    sentences.push(
      `Passed in ${clockText(passed.usedMs)} of ${clockText(deadlineAt.getTime() - startedAt.getTime())}.`,
    );
    const best = personalBestMs(attempts.filter(({ id }) => id !== attempt.id));
    if (best !== null && passed.part === null)
      sentences.push(
        passed.usedMs < best
          ? `New best time. Your previous best was ${clockText(best)}.`
          : `Your best is ${clockText(best)}.`,
      );
  }
  if (mode !== 'from-memory') sentences.push(hintsSentence(attempt.hintsOpened));
  return sentences.join(' ');
}

/** "You solved it in time. The completion standard’s second requirement is met." Null if the attempt adds neither. */
export function reachedSentence(
  marks: readonly FamilyMark['id'][],
  requirements: readonly RequirementStanding[],
  attempt: string,
): string | null {
  const ways = marks.filter((id) => id !== 'solved').map((id) => familyMarkNames[id].toLowerCase());
  const sentences = marks.length === 0 ? [] : [`${`You solved it ${withAnd(ways)}`.trim()}.`];
  const served = requirements.find(({ evidence }) =>
    evidence.some((one) => one.kind === 'attempt' && one.attempt.id === attempt && one.counting.kind === 'counts'),
  );
  if (served?.state === 'met')
    sentences.push(`The completion standard’s ${ordinalWord(served.requirement.number)} requirement is met.`);
  return sentences.join(' ') || null;
}

/** For an attempt that has ended: why its pass does not count, if its argument is the reason. */
export function argumentSentence(requirements: readonly RequirementStanding[], attempt: string): string | null {
  const lacking = requirements.find(({ evidence }) =>
    evidence.some(
      ({ counting, ...one }) =>
        one.kind === 'attempt' &&
        one.attempt.id === attempt &&
        one.attempt.end !== null &&
        counting.kind === 'does-not-count' &&
        argumentFaults.includes(counting.why),
    ),
  );
  if (lacking === undefined) return null;
  return `Your code passed, but the completion standard also needs a finished argument in time. ${lacking.missing ?? ''}`.trim();
}

const argumentFaults: readonly WhyNot[] = ['no-argument', 'argument-too-short', 'argument-in-overtime'];

const hintsSentence = (hints: number): string => (hints === 0 ? 'No hints used.' : `${counted(hints, 'hint')} used.`);

/** Says how an attempt ended, for the start panel. */
export function endSentence(attempt: AttemptRow): string {
  const { state, submissions, argument } = attempt;
  // The page has heard of the end, but the details haven't arrived yet.
  if (state.kind !== 'ended') return 'The attempt has just ended.';
  const tries = submissions === 0 ? 'nothing was submitted' : `${counted(submissions, 'submission')} judged`;
  switch (state.end) {
    case 'handed-in':
      if (submissions > 0) return `You ended the attempt; ${tries}.`;
      return argument ? 'Your argument was submitted without code.' : 'Ended without a submission.';
    case 'expired':
      return `Time ran out${expiredWords(attempt, tries)}.${argument === 'unfinished' ? unfinishedWords : ''}`;
    case 'abandoned':
      return `You ended the attempt; ${tries}. Your code is in your history.`;
  }
}

const unfinishedWords = ' The argument was unfinished, and is saved as it stood.';

function expiredWords({ submissions, draftSubmitted, argument }: AttemptRow, tries: string): string {
  if (draftSubmitted) return `, and your code was submitted; ${tries}`;
  if (argument === null) return submissions === 0 ? `, and ${tries}` : `; ${tries}`;
  return `, and your argument was submitted${submissions === 0 ? ' without code' : `; ${tries}`}`;
}
