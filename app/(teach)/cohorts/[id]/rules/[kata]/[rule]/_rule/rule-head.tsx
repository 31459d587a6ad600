/** A rule's title, explanation and source, and the way to show it in class. */
import { visibleText } from '#content/words/visible-text.ts';
import type { CohortRule } from '#server/summaries/board/broken-rules.ts';
import { Link } from '#ui/controls/link.tsx';
import { AuthorText, WithCode } from '#ui/text/with-code.tsx';
import { ClassLink } from './class-link.tsx';

/** `solutions`: whether to link to the kata's solutions. */
export function RuleHead({ cohort, kata, rule, solutions }: CohortRule & { solutions: boolean }) {
  return (
    <header className="rule-head wrap-anywhere">
      <p className="text-13 text-ink-3">
        <Link href={`/cohorts/${cohort.id}`}>
          <bdi>{visibleText(cohort.name)}</bdi>
        </Link>
        , <bdi>{kata.title}</bdi>
        {solutions && (
          <>
            {' · '}
            <Link href={`/katas/${kata.slug}/passed`}>Solutions</Link>
          </>
        )}
      </p>
      <h1>
        <AuthorText>{rule.title}</AuthorText>
      </h1>
      <div className="prose">
        <p>
          <AuthorText>{rule.explanation}</AuthorText>
        </p>
      </div>
      <p className="mt-2 text-13 text-ink-3">
        {rule.source !== '' && (
          <>
            Source: <WithCode>{rule.source}</WithCode> ·{' '}
          </>
        )}
        In exports: <code translate="no">{rule.id}</code>
      </p>
      <p className="mt-4 flex flex-wrap items-center gap-3">
        <ClassLink href={`/cohorts/${cohort.id}/rules/${kata.slug}/${rule.id}/class`} />{' '}
        <span className="text-13 text-ink-3">No names or code are shown.</span>
      </p>
    </header>
  );
}
