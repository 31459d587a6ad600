/** One of the kata's solutions under the sentence that sets it apart, and beside the reader's own if they have one. */
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import type { KataSolution } from '#server/work/solution/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { Listing } from '#ui/listing/listing.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { excerptOf, linesOf, linesWith } from './excerpt.ts';
import type { Compared } from './load-passed.ts';
import { nearestFirst } from './nearest-first.ts';
import { SolutionList } from './solution-list.tsx';

export interface SolutionChoice {
  /** An id from the address. If it names no solution, the first one in the learner's language is shown. */
  chosen: string | null;
  /** Whole files rather than excerpts. */
  whole: boolean;
}

const excerptLines = 16;

export function OtherSolutions(props: Compared & SolutionChoice) {
  const { own, chosen, whole, unpassed } = props;
  const { solutions, near } = nearestFirst(props.solutions, props.language);
  const other = solutions.find(({ id }) => id === chosen) ?? solutions[0];
  if (other === undefined) return null;
  const hrefOf = ({ id }: KataSolution, all: boolean) =>
    `?${unpassed ? 'solutions=show&' : ''}solution=${id}${all ? '&whole=1' : ''}`;
  const items = solutions.map((one) => ({
    href: hrefOf(one, whole),
    title: one.title,
    about: [one.style, languageTraits[one.language].name].filter(Boolean).join(', '),
  }));
  const compares = own !== null && !unpassed;
  const isMarked = other.marked.length > 0;
  const hasExcerpts = compares && isMarked;
  const ownLines = linesOf(visibleText(own ?? ''));
  const sides = [
    ...(own !== null
      ? [{ name: 'Yours', language: props.language, lines: ownLines, marked: linesWith(ownLines, other.yours) }]
      : []),
    { name: other.title, language: other.language, lines: linesOf(visibleText(other.source)), marked: other.marked },
  ];
  // A phone stacks the files, and a learner who asked for a solution should not scroll past their own first.
  if (unpassed) sides.reverse();
  return (
    <section aria-labelledby="solutions" className="mt-8 wrap-break-word">
      <div className="side-head">
        <h2 id="solutions">{compares ? 'Other ways to write it' : 'Solutions'}</h2>
        <span className="text-12 text-ink-3">All pass the same rules</span>
      </div>
      <div className="beside">
        <SolutionList items={items} near={near} current={solutions.indexOf(other)} />
        <p className="differs" aria-live="polite">
          <WithCode>{other.differs}</WithCode>
        </p>
        <p className="beside-tools">
          {hasExcerpts ? (
            <Link href={hrefOf(other, !whole)} scroll={false} replace>
              {whole ? 'Show excerpts' : 'Compare the whole files'}
            </Link>
          ) : (
            <span>{isMarked && 'The lines in question are highlighted.'}</span>
          )}
          <span className="max-wide:hidden">
            <kbd translate="no">[</kbd> <kbd translate="no">]</kbd> another solution
          </span>
        </p>
        {sides.map(({ name, language, lines, marked }, index) => (
          <figure key={index}>
            <figcaption>
              <b>{name}</b>, {languageTraits[language].name}, {counted(lines.length, 'line')}
            </figcaption>
            <Listing
              lines={lines}
              language={language}
              marked={marked}
              excerpt={excerptOf(lines.length, marked, whole || !hasExcerpts ? lines.length : excerptLines)}
            />
          </figure>
        ))}
      </div>
    </section>
  );
}
