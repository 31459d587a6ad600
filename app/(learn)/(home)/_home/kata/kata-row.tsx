/** One family's row: its kata, the same problem on real services, and the learner's steps. */
import { Check } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { onService } from '#content/kata-definition/variants.ts';
import type { FamilyStep } from '#content/standing/family-steps.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Steps } from '#ui/standing/steps.tsx';
import { KataState, type KataStateProps } from './kata-state.tsx';

export interface Row extends KataStateProps {
  /** Whether to say that nobody asks for it. */
  optional: boolean;
  /** A cohort's points, languages and date. */
  terms: ReactNode;
}

interface KataRowProps extends Row {
  /** Null for a sequel, and for a variant that stands apart from its kata. */
  number: number | null;
  /** For a sequel, the number of its kata. */
  continues: number | null;
  steps: readonly FamilyStep[];
  variants: readonly Row[];
}

/** A variant gets a line of its own only if there is something to say about it. */
const needsLine = ({ kata, terms, summary, access }: Row): boolean =>
  Boolean(terms) || summary.running !== null || summary.practising || access !== 'usual' || kata.status !== 'open';

export function KataRow({ number, continues, steps, variants, ...row }: KataRowProps) {
  const { kata, optional } = row;
  return (
    <li
      data-kata={kata.slug}
      className="grid grid-cols-[1.25rem_minmax(0,1fr)] gap-3 border-b border-line py-5 wide:grid-cols-[1.25rem_minmax(0,1fr)_22rem] wide:gap-x-6"
    >
      <span className="font-serif text-20 leading-[1.3] text-ink-3" aria-hidden="true">
        {number}
      </span>
      <div>
        <h2 className="text-17">
          <Title kata={kata} />
        </h2>
        <p className="mt-0.5 text-ink-2">
          {kata.summary}
          {optional && continues === null && <span className="text-ink-3"> Optional.</span>}
        </p>
        {continues !== null && (
          <p className="mt-1.5 text-13 text-ink-3">
            {optional ? 'Optional: the' : 'The'} sequel to kata {continues}
          </p>
        )}
        <Notes {...row} />
        {variants.filter(needsLine).map((variant) => (
          <div key={variant.kata.slug} data-kata={variant.kata.slug} className="mt-3 border-l border-line-strong pl-3">
            <h3 className="text-14">
              <Title kata={variant.kata} />
              <Solved summary={variant.summary} />
              {variant.optional && <span className="text-13 font-normal text-ink-3"> · Optional</span>}
            </h3>
            <Notes {...variant} />
          </div>
        ))}
        <Services variants={variants.filter((variant) => !needsLine(variant))} />
      </div>
      {kata.status === 'open' && <Steps steps={steps} className="self-start max-wide:col-start-2 wide:mt-1" />}
    </li>
  );
}

const Title = ({ kata }: Pick<Row, 'kata'>) =>
  kata.status === 'open' ? (
    <Link href={`/katas/${kata.slug}`}>{kata.title}</Link>
  ) : (
    <span className="text-ink-2">{kata.title}</span>
  );

const Notes = ({ terms, ...state }: Row) => (
  <div className="mt-1.5 flex flex-wrap gap-x-5 gap-y-1 empty:hidden">
    <KataState {...state} />
    {terms}
  </div>
);

const Services = ({ variants }: { variants: readonly Row[] }) =>
  variants.length > 0 && (
    <p className="mt-1.5 text-13 text-ink-3">
      Optional: the same problem{' '}
      {variants.map(({ kata, summary }, index) => (
        <Fragment key={kata.slug}>
          {index > 0 && (index < variants.length - 1 ? ', ' : ' or ')}
          <Link href={`/katas/${kata.slug}`} className="whitespace-nowrap text-ink-2">
            {onService(kata)}
          </Link>
          <Solved summary={summary} />
        </Fragment>
      ))}
    </p>
  );

const Solved = ({ summary }: Pick<Row, 'summary'>) =>
  summary.solved && (
    <>
      <Check {...smallIcon} className="ml-1 inline text-ai" />
      <span className="sr-only"> (solved)</span>
    </>
  );
