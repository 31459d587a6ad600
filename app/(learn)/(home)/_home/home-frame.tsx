/** The home page's two columns. */
import type { ReactNode } from 'react';
import { listedNames } from '#ui/text/listed-names.ts';

interface HomeFrameProps {
  /** The names of the learner's cohorts. */
  cohorts: readonly string[];
  aside: ReactNode;
  children: ReactNode;
}

export function HomeFrame({ cohorts, aside, children }: HomeFrameProps) {
  return (
    <main
      id="main"
      tabIndex={-1}
      className="page grid grid-cols-[minmax(0,1fr)_288px] gap-12 outline-none max-wide:grid-cols-1 max-wide:gap-8"
    >
      <div>
        <div className="flex flex-wrap items-baseline justify-between gap-x-6">
          <h1>Katas</h1>
          {cohorts.length > 0 && (
            <p className="min-w-0 wrap-anywhere text-ink-2">
              Your {cohorts.length === 1 ? 'cohort' : 'cohorts'}: {listedNames(cohorts)}
            </p>
          )}
        </div>
        {children}
      </div>
      <aside className="grid content-start gap-8">{aside}</aside>
    </main>
  );
}
