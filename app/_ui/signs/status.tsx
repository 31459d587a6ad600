/** A status is a glyph and a word; colour only repeats what both say. */
import {
  ChartNoAxesColumnIncreasing,
  Check,
  CircleCheck,
  CircleDashed,
  Hourglass,
  Info,
  Play,
  Server,
  X,
  type LucideIcon,
} from 'lucide-react';
import type { ReactNode } from 'react';
import type { RunSummary } from '#contract/verdict/run-report.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import { DiamondX } from './diamond-x.ts';
import { icon, smallIcon } from './icon.ts';

/**
 * `broken`: a broken rule or invalid input. `held`: a rule held or work is safe. `caution`: undecided, or our own
 * fault. `met`: a requirement is met. `none`: nothing yet.
 */
export type Tone = 'broken' | 'held' | 'caution' | 'met' | 'none';

/** The colour of each tone's words. */
export const toneClass: Record<Tone, string> = {
  broken: 'text-shu',
  held: 'text-held',
  caution: 'text-ochre',
  met: 'text-ai',
  none: 'text-ink-3 font-normal',
};

export interface StatusProps {
  tone: Tone;
  glyph: LucideIcon;
  /** The word is always present. `wordHidden` shows it only to screen readers, for places that already print it. */
  children: ReactNode;
  wordHidden?: boolean;
  small?: boolean;
  className?: string;
}

export function Status({ tone, glyph: Glyph, children, wordHidden, small, className = '' }: StatusProps) {
  return (
    <span className={`status ${toneClass[tone]} ${className}`}>
      <Glyph {...(small ? smallIcon : icon)} />
      <span className={wordHidden ? 'sr-only' : undefined}>{children}</span>
    </span>
  );
}

/** What a submission's verdict is called, or its state before a verdict. */
export type Outcome = ShownOutcome | 'queued' | 'running';

export interface Sign {
  tone: Tone;
  glyph: LucideIcon;
  word: string;
}

/** The same on every page. */
export const outcomes: Record<Outcome, Sign> = {
  passed: { tone: 'held', glyph: CircleCheck, word: 'Passed' },
  'right-so-far': { tone: 'met', glyph: Check, word: 'Right so far' },
  'not-started': { tone: 'none', glyph: CircleDashed, word: 'Not started' },
  failed: { tone: 'broken', glyph: DiamondX, word: 'Failed' },
  // Each language has its own verb for this, and "crash" is what a simulated node does.
  crashed: { tone: 'broken', glyph: X, word: 'Runtime error' },
  exhausted: { tone: 'broken', glyph: Hourglass, word: 'Over a limit' },
  rejected: { tone: 'caution', glyph: Info, word: 'Not accepted' },
  'internal-error': { tone: 'caution', glyph: Server, word: 'Internal error' },
  queued: { tone: 'caution', glyph: CircleDashed, word: 'Queued' },
  running: { tone: 'caution', glyph: CircleDashed, word: 'Judging' },
};

/** No run gets the signs of a pass. */
export const runSigns: Record<RunSummary['outcome'], { tone: Tone; glyph: LucideIcon }> = {
  fine: { tone: 'met', glyph: Play },
  short: { tone: 'caution', glyph: Info },
  harm: { tone: 'broken', glyph: DiamondX },
};

/** A failure in which some stages hold shows as progress. `headway` comes from `headwayOf`. */
export const signOf = (outcome: Outcome, headway: string | null | undefined): Sign =>
  headway ? { tone: 'met', glyph: ChartNoAxesColumnIncreasing, word: headway } : outcomes[outcome];

interface OutcomeStatusProps extends Pick<StatusProps, 'wordHidden' | 'small'> {
  outcome: Outcome;
  headway?: string | null;
}

export function OutcomeStatus({ outcome, headway, ...rest }: OutcomeStatusProps) {
  const { tone, glyph, word } = signOf(outcome, headway);
  return (
    <Status tone={tone} glyph={glyph} {...rest}>
      {word}
    </Status>
  );
}

/** "Saved", always with its check. */
export function Held({ children, ...rest }: { children: ReactNode; small?: boolean }) {
  return (
    <Status tone="held" glyph={Check} {...rest}>
      {children}
    </Status>
  );
}
