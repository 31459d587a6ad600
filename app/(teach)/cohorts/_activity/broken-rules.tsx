'use client';
/** The rules of one kata that most of a cohort still breaks, each with how many ever did and how long it took them to fix it. */
import type { BrokenRule } from '#server/summaries/board/board.ts';
import { Link } from '#ui/controls/link.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { useFirst } from '../_panel/use-first.tsx';

/** As many as one lesson can cover. */
const firstRules = 4;

interface BrokenRulesProps {
  cohort: string;
  kata: string;
  rules: readonly BrokenRule[];
}

export function BrokenRules({ cohort, kata, rules }: BrokenRulesProps) {
  const { shown, showAll } = useFirst(rules, firstRules);
  if (rules.length === 0) return <p className="py-3 text-13 text-ink-3">No learner has broken a rule yet.</p>;
  const most = Math.max(...rules.map(({ learners }) => learners));
  return (
    <>
      <ol className="broken-rules">
        {shown.map(({ rule, title, learners: broke, still, triesUntilMended, mistakes }) => (
          <li key={rule}>
            <Link href={`/cohorts/${cohort}/rules/${kata}/${rule}`} className="quiet wrap-anywhere">
              <WithCode>{title}</WithCode>
            </Link>
            <span className="meter">
              <i style={{ width: `${Math.round((100 * still) / most)}%` }} />
            </span>
            <span className="num">
              {still} <span className="text-ink-3">of {broke}</span>
              <span className="sr-only"> still {still === 1 ? 'breaks' : 'break'} it,</span>
            </span>
            <span className="num text-ink-3">
              {triesUntilMended ?? '–'}
              <span className="sr-only"> {triesUntilMended === 1 ? 'try' : 'tries'} to fix</span>
            </span>
            {mistakes.length > 0 && <Mistakes mistakes={mistakes} />}
          </li>
        ))}
      </ol>
      {showAll}
    </>
  );
}

function Mistakes({ mistakes }: Pick<BrokenRule, 'mistakes'>) {
  return (
    <ul className="named-mistakes" aria-label="Commonest mistakes">
      {mistakes.map(({ headline, learners, still }) => (
        <li key={headline}>
          <span className="wrap-anywhere">
            <WithCode>{headline}</WithCode>
          </span>
          <span className="num">
            {still} <span className="text-ink-3">of {learners}</span>
            <span className="sr-only"> still {still === 1 ? 'makes' : 'make'} it</span>
          </span>
        </li>
      ))}
    </ul>
  );
}
