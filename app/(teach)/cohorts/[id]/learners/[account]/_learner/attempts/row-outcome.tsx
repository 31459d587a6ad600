/** An attempt's outcome in a word or two. */
import { Check, Hourglass, RotateCcw, Scissors } from 'lucide-react';
import { counted } from '#contract/text/counted.ts';
import { AttemptOutcomeStatus } from '#ui/history/attempt-outcome.tsx';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { outcomes, Status } from '#ui/signs/status.tsx';
import type { Sign } from '../panel.tsx';
import type { LineOutcome } from './sheet-lines.ts';

type Review = Extract<LineOutcome, { kind: 'prose' }>['review'];

export const reviewSigns: Record<Review, Sign> = {
  accepted: { tone: 'held', glyph: Check, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Returned' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Waiting' },
  incomplete: { tone: 'none', glyph: Scissors, word: 'Unfinished' },
};

export function RowOutcome({ outcome, open }: { outcome: LineOutcome; open: boolean }) {
  switch (outcome.kind) {
    case 'attempt':
      return <AttemptOutcomeStatus outcome={outcome.outcome} small />;
    case 'rules':
      return (
        <Status tone="broken" glyph={DiamondX} small>
          {counted(outcome.count, 'rule')}
          <span className="sr-only"> broken{open && ' so far'}</span>
        </Status>
      );
    case 'stage': {
      const { tone, glyph } = outcomes[outcome.broken ? 'failed' : 'right-so-far'];
      return (
        <Status tone={tone} glyph={glyph} small>
          {outcome.broken ? 'At' : 'Next:'} “{outcome.title}”
        </Status>
      );
    }
    case 'prose': {
      const { tone, glyph, word } = reviewSigns[outcome.review];
      return (
        <Status tone={tone} glyph={glyph} small>
          {word}
        </Status>
      );
    }
  }
}
