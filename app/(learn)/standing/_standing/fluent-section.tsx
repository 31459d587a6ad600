/** What Fluent means, and the next pass that it needs in each family. */
import { Fragment } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { missingForFluent, offersFluent, timesInTime } from '#content/standing/fluent.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { Link } from '#ui/controls/link.tsx';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';

export function FluentSection({ work, katas }: { work: readonly WorkItem[]; katas: readonly Kata[] }) {
  if (!offersFluent(katas)) return null;
  const missing = missingForFluent(work, katas);
  // The requirements above already ask for each first pass.
  const second = missing.filter(({ kata }) => timesInTime(work, kata) > 0);
  return (
    <section aria-labelledby="fluent" className="border-t border-line-strong pt-4">
      <div className="flex items-baseline justify-between gap-4">
        <h2 id="fluent">Fluent</h2>
        {missing.length === 0 && (
          <span className="status text-ai">
            <RequirementGlyph state="met" />
            Earned
          </span>
        )}
      </div>
      <p className="mt-1 max-w-[72ch] text-ink-2">
        Fluent goes beyond the standard: every required kata against the clock in two ways. That means a second language
        or service, or a second outage. TypeScript and JavaScript are one language here.
      </p>
      {second.map(({ kata, ways }) => (
        <p key={kata.slug} className="mt-2">
          Still to pass:{' '}
          {ways.map(({ title, href }, index) => (
            <Fragment key={href}>
              {index > 0 && ', or '}
              <Link href={href}>{title}</Link>
            </Fragment>
          ))}
        </p>
      ))}
    </section>
  );
}
