/** A section with a ruled heading, on any of a cohort's pages. */
import type { ComponentProps, ReactNode } from 'react';
import './panel.css';

interface PanelProps extends Omit<ComponentProps<'section'>, 'title'> {
  /** The heading's. With one, the panel is a landmark. */
  id?: string;
  title: ReactNode;
  /** At the heading's end. Text is set small and quiet. */
  note?: ReactNode;
}

export const Panel = ({ id, title, note, children, ...section }: PanelProps) => (
  <section aria-labelledby={id} {...section}>
    <div className="side-head flex-wrap gap-x-6">
      <h2 id={id}>{title}</h2>
      {typeof note === 'string' ? <span className="text-12 text-ink-3">{note}</span> : note}
    </div>
    {children}
  </section>
);
