/** A learner's attempts at one kata or all, a page at a time. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { AttemptsTable } from './attempts-table.tsx';
import { scaleOf } from './line-layout.ts';
import { hrefIn, type SheetQuery } from './sheet-address.ts';
import type { AttemptLine } from './sheet-lines.ts';

interface AttemptsSectionProps {
  /** Newest first. */
  lines: readonly AttemptLine[];
  katas: KnownKatas;
  query: SheetQuery;
  base: string;
}

const pageLines = 30;

export function AttemptsSection({ lines, katas, query, base }: AttemptsSectionProps) {
  const tabs = [{ slug: undefined, title: 'All' }, ...katas.all].map(({ slug, title }) => ({
    kata: slug,
    title,
    own: lines.filter((line) => slug === undefined || line.kata === slug),
  }));
  const { kata, own: chosen } = tabs.find((tab) => tab.kata === query.kata) ?? tabs[0]!;
  const pages = Math.max(1, Math.ceil(chosen.length / pageLines));
  const page = Math.min(pages, Math.max(1, Math.floor(Number(query.page)) || 1));
  const pageHref = (to: number): string => hrefIn(base, query, { kata, page: to === 1 ? undefined : `${to}` });
  const filter = lines.length > 0 && (
    <nav className="sheet-filter print:hidden" aria-label="Katas">
      {tabs
        .filter(({ own }) => own.length > 0)
        .map((tab) => (
          <Link
            key={tab.kata ?? ''}
            href={hrefIn(base, query, { kata: tab.kata })}
            scroll={false}
            className="tab"
            aria-current={tab.kata === kata ? 'page' : undefined}
          >
            <bdi>{tab.title}</bdi> <span className="text-ink-3">{tab.own.length}</span>
          </Link>
        ))}
    </nav>
  );
  return (
    <Panel id="attempts" title="Attempts" note={filter}>
      {chosen.length === 0 ? (
        <p className="py-3 text-13 text-ink-3">No attempts yet.</p>
      ) : (
        // All attempts share one scale, on every page.
        <AttemptsTable lines={chosen.slice((page - 1) * pageLines, page * pageLines)} scale={scaleOf(lines)} />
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
    </Panel>
  );
}
