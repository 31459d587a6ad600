/** How far a learner is with the optional katas that they have tried, other than those in their course. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { passesThatCount } from '#content/standing/evidence.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import type { SheetSubmission } from '#server/summaries/learner/sheet.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { Link } from '#ui/controls/link.tsx';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';

interface OptionalPanelProps {
  submitted: readonly SheetSubmission[];
  grades: readonly { kata: string }[];
  katas: KnownKatas;
}

export function OptionalPanel({ submitted, grades, katas }: OptionalPanelProps) {
  const optional = katas.all.filter(({ slug, required }) => !required && !grades.some(({ kata }) => kata === slug));
  const tried = optional.filter(({ slug }) => submitted.some(({ kata }) => kata === slug));
  if (tried.length === 0) return null;
  return (
    <Panel id="optional" title="Optional katas">
      <ul className="lines">
        {tried.map(({ slug, title }) => {
          const best = passesThatCount(submitted, slug)[0]?.submission;
          return (
            <li key={slug}>
              <RequirementGlyph state={best ? 'met' : 'open'} />
              <span className="min-w-0 grow wrap-anywhere">{title}</span>
              {best ? (
                <Link className="shrink-0" href={`/submissions/${best.id}`}>
                  passed in {clockText(best.usedMs)}
                </Link>
              ) : (
                <span className="shrink-0 text-ink-3">not passed in time</span>
              )}
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}
