/** A section with a ruled heading, on a cohort's page, an assignment's or a rule's. */
import type { ReactNode } from 'react';
import './panel.css';

interface PanelProps {
  title: string;
  /** Quiet text at the heading's end. */
  note?: string;
  headingId?: string;
  children: ReactNode;
}

export const Panel = ({ title, note, headingId, children }: PanelProps) => (
  <section className="side-panel">
    <div className="side-head">
      <h2 id={headingId}>{title}</h2>
      {note && <span className="text-12 text-ink-3">{note}</span>}
    </div>
    {children}
  </section>
);
