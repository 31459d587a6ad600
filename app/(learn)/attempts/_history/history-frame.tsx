/** The history page's heading and kata filter. */
import type { ReactNode } from 'react';
import { catalogue } from '#content/catalogue.ts';
import { isVariant, onService } from '#content/kata-definition/variants.ts';
import { Link } from '#ui/controls/link.tsx';

/** Short names let the filters fit on one line. A variant follows its kata, so its service names it. */
const filters = [
  { slug: undefined, title: 'All katas', short: undefined },
  ...catalogue.map((one) => ({ ...one, short: isVariant(one) ? onService(one) : one.shortTitle })),
];

/** `kata`: the slug to filter by. */
export function HistoryFrame({ kata, children }: { kata?: string; children: ReactNode }) {
  return (
    <main id="main" tabIndex={-1} className="page max-w-[1120px] outline-none">
      <h1>History</h1>
      <nav className="filter tabs mt-3" aria-label="Filter by kata">
        {filters.map(({ slug, title, short }) => (
          <Link
            key={title}
            className="tab"
            href={slug ? `/attempts?kata=${slug}` : '/attempts'}
            aria-label={short && title}
            aria-current={slug === kata ? 'page' : undefined}
          >
            {short ?? title}
          </Link>
        ))}
      </nav>
      {children}
    </main>
  );
}
