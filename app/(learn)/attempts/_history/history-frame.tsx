/** The history page's heading and kata filter. */
import type { ReactNode } from 'react';
import { catalogue } from '../../../../content/catalogue.ts';
import { Link } from '../../../_ui/link.tsx';

/** `kata`: the slug to filter by. */
export function HistoryFrame({ kata, children }: { kata?: string; children: ReactNode }) {
  const filters = [{ slug: undefined, title: 'All katas' }, ...catalogue];
  return (
    <main id="main" tabIndex={-1} className="page max-w-[1120px] outline-none">
      <h1>History</h1>
      <nav className="filter tabs mt-3" aria-label="Filter by kata">
        {filters.map(({ slug, title }) => (
          <Link
            key={title}
            className="tab"
            href={slug ? `/attempts?kata=${slug}` : '/attempts'}
            aria-current={slug === kata ? 'page' : undefined}
          >
            {title}
          </Link>
        ))}
      </nav>
      {children}
    </main>
  );
}
