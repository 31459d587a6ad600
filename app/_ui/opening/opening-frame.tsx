/** The top of a kata's page: why the kata exists, beside an example to step through if it has one. */
import type { ReactNode } from 'react';
import { Fold } from '../prompt/prompt-view.tsx';

const title = 'The idea';

interface OpeningFrameProps {
  example?: ReactNode;
  /** Where to read on. In one column it follows the example, which then begins on the first screen. */
  more?: ReactNode;
  children: ReactNode;
}

export function OpeningFrame({ example, more, children }: OpeningFrameProps) {
  return (
    <section className="opening" aria-label={title}>
      <div className="opening-parts">
        <div className="opening-text">
          <h2>{title}</h2>
          {children}
        </div>
        {example && <div className="opening-example">{example}</div>}
        {more && <p className="opening-more text-13 text-ink-3 print:hidden">{more}</p>}
      </div>
    </section>
  );
}

/** Holds the opening for a reader who has come for the task. */
export const OpeningFold = ({ children }: { children: ReactNode }) => (
  <Fold title={title} inside="why this kata exists" className="opening-fold">
    {children}
  </Fold>
);
