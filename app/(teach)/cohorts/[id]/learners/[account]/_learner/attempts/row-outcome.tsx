/** An attempt's outcome in a word or two. */
import { Check, Hourglass, RotateCcw, Scissors, X } from 'lucide-react';
import { counted } from '#contract/text/counted.ts';
import { stepsPassedText } from '#contract/verdict/steps.ts';
import { AttemptOutcomeStatus } from '#ui/history/attempt-outcome.tsx';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { outcomes, OutcomeStatus, Status, type StatusProps } from '#ui/signs/status.tsx';
import type { LineOutcome } from './sheet-lines.ts';

export type Sign = Pick<StatusProps, 'tone' | 'glyph'> & { word: string };

type Review = Extract<LineOutcome, { kind: 'prose' }>['review'];

export const reviewSigns: Record<Review, Sign> = {
  accepted: { tone: 'held', glyph: Check, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Returned' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Waiting' },
  missed: { tone: 'none', glyph: X, word: 'Not accepted' },
  incomplete: { tone: 'none', glyph: Scissors, word: 'Unfinished' },
};

export function RowOutcome({ outcome, open }: { outcome: LineOutcome; open: boolean }) {
  if (outcome.kind === 'attempt') return <AttemptOutcomeStatus outcome={outcome.outcome} small />;
  if (outcome.kind === 'steps')
    return <OutcomeStatus outcome="failed" headway={stepsPassedText(outcome.steps)} small />;
  const { tone, glyph, word } = signOf(outcome);
  return (
    <Status tone={tone} glyph={glyph} small>
      {word}
      {outcome.kind === 'rules' && <span className="sr-only"> broken{open && ' so far'}</span>}
    </Status>
  );
}

function signOf(outcome: Exclude<LineOutcome, { kind: 'attempt' | 'steps' }>): Sign {
  if (outcome.kind === 'prose') return reviewSigns[outcome.review];
  if (outcome.kind === 'rules') return { tone: 'broken', glyph: DiamondX, word: counted(outcome.count, 'rule') };
  const { broken, title } = outcome;
  return { ...outcomes[broken ? 'failed' : 'right-so-far'], word: `${broken ? 'At' : 'Next:'} “${title}”` };
}
