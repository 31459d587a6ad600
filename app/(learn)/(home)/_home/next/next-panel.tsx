/** The next step, with the page's only filled button. */
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { exchange } from '#ui/execution/diagram/exchange.ts';
import { SpaceTimeThumbnail } from '#ui/execution/diagram/thumbnail.tsx';
import { BudgetChart } from '#ui/verdict/budget/budget-chart.tsx';
import { nextWords, type NextFacts } from './next-words.tsx';

// Next refuses to bundle it for a server component, so Node loads it.
const { renderToStaticMarkup } = await import(/* turbopackIgnore: true */ 'react-dom/server');

/** The same for everybody, and a third of the page's elements, so it is drawn once. */
const usualDiagram = renderToStaticMarkup(
  <SpaceTimeThumbnail id="next-diagram" title="Space-time diagram of three processes" trace={exchange} />,
);

export function NextPanel(facts: NextFacts) {
  const { next, violation } = facts;
  const { title, text, act, href } = nextWords(facts);
  const mend = next.kind === 'advance' ? next.mend : null;
  return (
    <section
      aria-labelledby="next"
      className="mt-5 mb-2 flex items-center gap-6 rounded-2 border border-line bg-panel px-5 py-4 max-wide:-mx-4 max-wide:mt-4 max-wide:flex-col max-wide:items-stretch max-wide:gap-3 max-wide:rounded-none max-wide:border-x-0 max-wide:px-4"
    >
      {violation?.budget ? (
        <div className="w-56 flex-none max-wide:order-2 max-wide:w-auto">
          <BudgetChart budget={violation.budget} />
        </div>
      ) : violation ? (
        <div className="flex-none max-wide:order-2 max-wide:self-center">
          <SpaceTimeThumbnail
            {...violation.counterexample}
            id="next-diagram"
            title="Space-time diagram of the counterexample"
          />
        </div>
      ) : (
        <div className="flex-none max-wide:hidden" dangerouslySetInnerHTML={{ __html: usualDiagram }} />
      )}
      <div className="min-w-0 flex-1 wrap-anywhere">
        <h2 id="next">{title}</h2>
        <p className="mt-0.5 max-w-[60ch] text-ink-2">{text}</p>
        <p className="mt-3 flex flex-wrap gap-2">
          <Link href={href} className={buttonClass({ look: 'primary' }, 'max-wide:flex-1')}>
            {act}
          </Link>
          {mend && (
            <Link href={`/submissions/${mend.id}`} className={buttonClass({ look: 'ghost' }, 'max-wide:flex-1')}>
              {violation && !violation.budget ? 'Step through the counterexample' : 'View verdict'}
            </Link>
          )}
        </p>
      </div>
    </section>
  );
}
