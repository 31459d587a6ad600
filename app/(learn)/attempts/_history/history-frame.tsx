/** The history page's heading and kata filter. */
import type { ReactNode } from 'react';
import { catalogue } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isVariant, onService } from '#content/kata-definition/variants.ts';
import { Link } from '#ui/controls/link.tsx';

/** Variants and sequels follow their kata, so a short name will do, and the filters fit on one line. */
function shortNameOf(kata: Kata): string | undefined {
  if (isVariant(kata)) return onService(kata);
  return kata.sequelOf === undefined ? undefined : kata.shortTitle;
}

const filters = [
  { slug: undefined, title: 'All katas', short: undefined },
  ...catalogue.map((one) => ({ ...one, short: shortNameOf(one) })),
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
