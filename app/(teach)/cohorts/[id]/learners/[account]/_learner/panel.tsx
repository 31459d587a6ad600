/** A titled panel of a learner's page, and the dated lines that several of them list. */
import type { ComponentProps, ReactNode } from 'react';
import { Status, type StatusProps } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface PanelProps extends Omit<ComponentProps<'section'>, 'title'> {
  /** The heading's. */
  id: string;
  title: ReactNode;
  /** Beside the heading. Text is set small and quiet. */
  aside?: ReactNode;
}

export const Panel = ({ id, title, aside, children, ...section }: PanelProps) => (
  <section aria-labelledby={id} {...section}>
    <div className="side-head flex-wrap gap-x-6">
      <h2 id={id}>{title}</h2>
      {typeof aside === 'string' ? <span className="text-12 text-ink-3">{aside}</span> : aside}
    </div>
    {children}
  </section>
);

export type Sign = Pick<StatusProps, 'tone' | 'glyph'> & { word: string };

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

/** The lines after `shownMax` are folded away under their count and `rest`, as in "3 older". */
export const FoldedLines = ({
  shownMax,
  rest,
  children,
}: {
  shownMax: number;
  rest: string;
  children: ReactNode[];
}) => (
  <>
    <ul className="lines">{children.slice(0, shownMax)}</ul>
    {children.length > shownMax && (
      <details className="sheet-details text-13">
        <summary className="text-ink-2">{`${children.length - shownMax} ${rest}`}</summary>
        <ul className="lines">{children.slice(shownMax)}</ul>
      </details>
    )}
  </>
);
