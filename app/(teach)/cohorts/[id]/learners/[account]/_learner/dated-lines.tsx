/** The dated lines that several panels of a learner's page list. */
import type { ReactNode } from 'react';
import { Fold } from '#ui/controls/fold.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { Sign } from './attempts/row-outcome.tsx';

export const DatedLine = ({ sign, at, children }: { sign?: Sign; at: Date; children: ReactNode }) => (
  <li>
    {sign && (
      <Status tone={sign.tone} glyph={sign.glyph} small wordHidden className="mt-0.5">
        {sign.word}
      </Status>
    )}
    <span className="min-w-0 grow wrap-anywhere">{children}</span>
    <span className="text-ink-3">
      <Moment ms={at.getTime()} />
    </span>
  </li>
);

/** The lines after `shownMax` are folded away under their count. */
export const FoldedLines = ({ shownMax, children }: { shownMax: number; children: ReactNode[] }) => (
  <>
    <ul className="lines">{children.slice(0, shownMax)}</ul>
    {children.length > shownMax && (
      <Fold title={`${children.length - shownMax} more`}>
        <ul className="lines">{children.slice(shownMax)}</ul>
      </Fold>
    )}
  </>
);
