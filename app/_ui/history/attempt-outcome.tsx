/** An attempt's outcome, in two words and a glyph. */
import { Check, Circle, CircleDashed, CircleDot, CircleSlash, Hourglass, type LucideIcon } from 'lucide-react';
import { isGivenUp } from '#content/standing/evidence.ts';
import type { End, Mode } from '#contract/attempt/attempt.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import { stepsPassedText, type StepsPassed } from '#contract/verdict/steps.ts';
import { DiamondX } from '../signs/diamond-x.ts';
import { signOf, Status, type Tone } from '../signs/status.tsx';

export type AttemptOutcome =
  | 'open'
  | 'expiring'
  | 'passed'
  | 'part-passed'
  | 'passed-in-overtime'
  | 'not-passed'
  | 'unfinished'
  | 'handed-in'
  | 'nothing-handed-in'
  | 'expired'
  | 'given-up'
  | 'ended';

/**
 * The facts that decide the outcome. `passed` is null if no submission passed. `prose` means that there is no code to
 * pass.
 */
export interface OutcomeFacts {
  mode: Mode;
  state: { kind: 'open' } | { kind: 'expiring' } | { kind: 'ended'; end: End };
  passed: { inTime: boolean; whole: boolean } | null;
  submissions: number;
  /** The last verdict. It matters only if none passed. */
  last: ShownOutcome | null;
  prose: boolean;
}

/** A pass within the limit counts unless the attempt was given up. A pass in overtime is labelled as such. */
export function outcomeOf({ mode, state, passed, submissions, last, prose }: OutcomeFacts): AttemptOutcome {
  if (state.kind !== 'ended') return state.kind;
  if (isGivenUp({ mode, end: state.end })) return 'given-up';
  if (passed?.inTime) return passed.whole ? 'passed' : 'part-passed';
  if (passed) return 'passed-in-overtime';
  switch (state.end) {
    case 'expired':
      return 'expired';
    case 'abandoned':
      return 'ended';
    case 'handed-in':
      if (prose) return 'handed-in';
      if (last === 'right-so-far' || last === 'not-started') return 'unfinished';
      return submissions > 0 ? 'not-passed' : 'nothing-handed-in';
  }
}

const attemptOutcomes: Record<AttemptOutcome, { tone: Tone; glyph: LucideIcon; word: string }> = {
  open: { tone: 'met', glyph: CircleDot, word: 'In progress' },
  expiring: { tone: 'caution', glyph: Hourglass, word: 'Submitting' },
  passed: { tone: 'held', glyph: Check, word: 'Passed' },
  'part-passed': { tone: 'held', glyph: Check, word: 'Part passed' },
  'passed-in-overtime': { tone: 'caution', glyph: Check, word: 'Passed in overtime' },
  'not-passed': { tone: 'broken', glyph: DiamondX, word: 'Not passed' },
  unfinished: { tone: 'none', glyph: CircleDashed, word: 'Unfinished' },
  'handed-in': { tone: 'held', glyph: Check, word: 'Submitted' },
  'nothing-handed-in': { tone: 'none', glyph: Circle, word: 'Nothing submitted' },
  expired: { tone: 'caution', glyph: Hourglass, word: 'Expired' },
  'given-up': { tone: 'none', glyph: CircleSlash, word: 'Given up' },
  ended: { tone: 'none', glyph: Circle, word: 'Ended' },
};

interface AttemptOutcomeStatusProps {
  outcome: AttemptOutcome;
  /** How far a lesson got without a pass. It stands for the outcome once the attempt has ended. */
  steps?: StepsPassed | null | undefined;
  small?: boolean;
}

export function AttemptOutcomeStatus({ outcome, steps, small }: AttemptOutcomeStatusProps) {
  const { tone, glyph, word } =
    steps && outcome !== 'open' ? signOf('failed', stepsPassedText(steps)) : attemptOutcomes[outcome];
  return (
    <Status tone={tone} glyph={glyph} small={small}>
      {word}
    </Status>
  );
}
