/** A learner's attempts at one kata or all, a page at a time. */
import { catalogue } from '#content/catalogue.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { SheetAttempt } from '#server/summaries/learner/sheet.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { AttemptsTable } from './attempts-table.tsx';
import { scaleOf } from './line-layout.ts';
import { partHref, type SheetQuery } from './sheet-address.ts';
import { lineOf } from './sheet-lines.ts';

interface AttemptsSectionProps {
  /** Newest first. */
  attempts: readonly SheetAttempt[];
  titles: IncidentTitles;
  query: SheetQuery;
  base: string;
  now: Date;
}

const pageLines = 30;

export function AttemptsSection({ attempts, titles, query, base, now }: AttemptsSectionProps) {
  const kata = catalogue.find(({ slug }) => slug === query.kata)?.slug;
  const chosen = attempts.filter((attempt) => kata === undefined || attempt.kata === kata);
  const pages = Math.max(1, Math.ceil(chosen.length / pageLines));
  const page = Math.min(pages, Math.max(1, Math.floor(Number(query.page)) || 1));
  const lines = chosen.slice((page - 1) * pageLines, page * pageLines).map((attempt) => lineOf(attempt, now, titles));
  const pageHref = (to: number): string => partHref(base, query, { kata, page: to === 1 ? undefined : `${to}` });
  return (
    <section aria-labelledby="attempts">
      <div className="side-head flex-wrap gap-x-6">
        <h2 id="attempts">Attempts</h2>
        {attempts.length > 0 && (
          <nav className="sheet-filter print:hidden" aria-label="Katas">
            <Filter href={partHref(base, query, {})} current={kata === undefined} title="All" count={attempts.length} />
            {catalogue.map(({ slug, title }) => {
              const count = attempts.filter((attempt) => attempt.kata === slug).length;
              if (count === 0) return null;
              return (
                <Filter
                  key={slug}
                  href={partHref(base, query, { kata: slug })}
                  current={kata === slug}
                  title={title}
                  count={count}
                />
              );
            })}
          </nav>
        )}
      </div>
      {chosen.length === 0 ? (
        <p className="py-3 text-13 text-ink-3">No attempts yet.</p>
      ) : (
        // All attempts share one scale, on every page.
        <AttemptsTable lines={lines} scale={scaleOf(attempts.map((attempt) => lineOf(attempt, now)))} />
      )}
      {chosen.length > 0 && (
        <p className="mt-2 flex flex-wrap gap-x-4 text-12 text-ink-3">
          <Key mark="failed">submission failed</Key>
          <Key mark="undecided">unfinished or undecided</Key>
          <Key mark="passed">passed or accepted</Key>
          <Key mark="limit">time limit</Key>
        </p>
      )}
      {pages > 1 && (
        <p className="mt-3 flex items-center gap-3 text-13 print:hidden">
          {page > 1 && (
            <Link className={buttonClass()} href={pageHref(page - 1)}>
              Newer
            </Link>
          )}
          {page < pages && (
            <Link className={buttonClass()} href={pageHref(page + 1)}>
              Older
            </Link>
          )}
          <span className="text-ink-3">
            {(page - 1) * pageLines + 1} to {Math.min(page * pageLines, chosen.length)} of {chosen.length}
          </span>
        </p>
      )}
    </section>
  );
}

const Key = ({ mark, children }: { mark: string; children: string }) => (
  <span className="whitespace-nowrap">
    <span className="line-key" data-mark={mark} aria-hidden="true" /> {children}
  </span>
);

interface FilterProps {
  href: string;
  current: boolean;
  title: string;
  count: number;
}

const Filter = ({ href, current, title, count }: FilterProps) => (
  <Link href={href} scroll={false} className="tab" aria-current={current ? 'page' : undefined}>
    {title} <span className="text-ink-3">{count}</span>
  </Link>
);
