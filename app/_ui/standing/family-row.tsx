'use client';
/**
 * Draws a family's row, at home and on Progress. It is a client component, because React sends these few values for less
 * than their markup.
 */
import { Check } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import type { Family } from '#content/standing/family-rows.ts';
import { Link } from '../controls/link.tsx';
import { smallIcon } from '../signs/icon.ts';
import { Steps } from './steps.tsx';

interface Named {
  slug: string;
  title: string;
  solved: boolean;
}

export interface Line extends Named {
  optional: boolean;
  notes: ReactNode;
}

interface FamilyRowProps extends Family {
  kata: Line;
  summary: string | null;
  /** Beside homework without a clock, the steps would read as conditions for its points. */
  withoutSteps?: boolean;
  /** Those with a line of their own. */
  variants: readonly Line[];
  /** The others, which share a sentence. */
  services: readonly Named[];
}

export function FamilyRow(props: FamilyRowProps) {
  const { number, continues, steps, marks, isFirst, kata, summary, variants, services } = props;
  const { optional } = kata;
  return (
    <li
      data-kata={kata.slug}
      className="grid grid-cols-[1.25rem_minmax(0,1fr)] gap-3 border-b border-line py-5 wide:grid-cols-[1.25rem_minmax(0,1fr)_22rem] wide:gap-x-6"
    >
      <span className="font-serif text-20 leading-[1.3] text-ink-3" aria-hidden="true">
        {number}
      </span>
      <div className="wrap-break-word">
        <h2 className="text-17">
          <Title kata={kata} />
        </h2>
        <p className="mt-0.5 text-ink-2 empty:hidden">
          <bdi>{summary}</bdi>
          {optional && continues === null && <span className="text-ink-3"> Optional.</span>}
        </p>
        {continues !== null && (
          <p className="mt-1.5 text-13 text-ink-3">
            {optional ? 'Optional: the' : 'The'} sequel to kata {continues}
          </p>
        )}
        <Notes>{kata.notes}</Notes>
        {variants.map((variant) => (
          <div key={variant.slug} data-kata={variant.slug} className="mt-3 border-l border-line-strong pl-3">
            <h3 className="text-14">
              <Title kata={variant} />
              <Solved kata={variant} />
              {variant.optional && <span className="text-13 font-normal text-ink-3"> · Optional</span>}
            </h3>
            <Notes>{variant.notes}</Notes>
          </div>
        ))}
        <Services variants={services} />
      </div>
      {!props.withoutSteps && (
        <Steps
          steps={steps}
          marks={marks}
          isNamedAbove={!isFirst}
          className="self-start max-wide:col-start-2 wide:mt-1"
        />
      )}
    </li>
  );
}

const Title = ({ kata }: { kata: Named }) => (
  <Link href={`/katas/${kata.slug}`}>
    <bdi>{kata.title}</bdi>
  </Link>
);

const Notes = ({ children }: { children: ReactNode }) => (
  <div className="mt-1.5 flex flex-wrap gap-x-5 gap-y-1 empty:hidden">{children}</div>
);

const Services = ({ variants }: { variants: readonly Named[] }) =>
  variants.length > 0 && (
    <p className="mt-1.5 text-13 text-ink-3">
      Optional:{' '}
      {variants.map((kata, index) => (
        <Fragment key={kata.slug}>
          {index > 0 && (index < variants.length - 1 ? ', ' : ' or ')}
          <Link href={`/katas/${kata.slug}`} className="whitespace-nowrap text-ink-2">
            <bdi>{kata.title}</bdi>
          </Link>
          <Solved kata={kata} />
        </Fragment>
      ))}
    </p>
  );

const Solved = ({ kata }: { kata: Named }) =>
  kata.solved && (
    <>
      <Check {...smallIcon} className="ml-1 inline text-ai" />
      <span className="sr-only"> (solved)</span>
    </>
  );
