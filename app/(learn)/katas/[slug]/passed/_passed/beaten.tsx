/** The mistakes that the learner beat on the way to their pass, each a picture that opens in the viewer. */
import { ofKata } from '#content/find-words.ts';
import { counted } from '#contract/text/counted.ts';
import { budgetIn } from '#contract/verdict/execution.ts';
import type { PicturedMistake } from '#domain/work/submission/mistakes.ts';
import { Link } from '#ui/controls/link.tsx';
import { SpaceTimeThumbnail } from '#ui/execution/diagram/thumbnail.tsx';
import { executionPath, shownOf } from '#ui/execution/story/execution.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { BudgetChart } from '#ui/verdict/budget/budget-chart.tsx';
import type { Passed } from './load-passed.ts';

export function Beaten({ kata, beaten: { count, pictured, isClean } }: { kata: string } & Pick<Passed, 'beaten'>) {
  if (isClean)
    return <p className="mt-6 font-serif text-17">A clean run: the judge caught no mistake on your way here.</p>;
  if (count === 0) return null;
  return (
    <section aria-labelledby="beaten" className="mt-6">
      <div className="side-head flex-wrap gap-x-6">
        <h2 id="beaten">You beat {counted(count, 'mistake')} on the way</h2>
        {pictured.length < count && (
          <p className="text-13 text-ink-3">
            These are the last {pictured.length}. <Link href={`/attempts?kata=${kata}`}>History</Link> has them all.
          </p>
        )}
      </div>
      <ol className="beaten">
        {pictured.map((mistake, index) => (
          <Card key={`${mistake.submission} ${mistake.name}`} id={`beaten-${index}`} kata={kata} mistake={mistake} />
        ))}
      </ol>
    </section>
  );
}

function Card({ id, kata, mistake }: { id: string; kata: string; mistake: PicturedMistake }) {
  const { submission, name, headline, cause, execution } = mistake;
  const { trace, violatedAt, causes } = ofKata(kata, shownOf(execution));
  const budget = budgetIn(execution);
  return (
    <li>
      {budget ? (
        <BudgetChart budget={budget} />
      ) : (
        <SpaceTimeThumbnail id={id} title="Its counterexample" trace={trace} violatedAt={violatedAt} causes={causes} />
      )}
      <Link href={budget ? `/submissions/${submission}` : executionPath(submission, name)}>
        <span className="line-clamp-4">
          <WithCode>{headline}</WithCode>
        </span>
      </Link>
      {cause && (
        <p className="text-12 text-ink-3">
          Cause: <WithCode>{cause}</WithCode>
        </p>
      )}
    </li>
  );
}
