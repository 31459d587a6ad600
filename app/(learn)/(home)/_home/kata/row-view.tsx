'use client';
/** Draws a family's row. It is a client component, because React sends these few values for less than their markup. */
import { Check } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import type { FamilyStep } from '#content/standing/family-steps.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Steps } from '#ui/standing/steps.tsx';

interface Named {
  slug: string;
  title: string;
  solved: boolean;
}

export interface Line extends Named {
  isOpen: boolean;
  optional: boolean;
  notes: ReactNode;
}

export interface Family {
  /** Null for an own kata, for a sequel, and for a variant that stands apart from its kata. */
  number: number | null;
  /** For a sequel, the number of its kata. */
  continues: number | null;
  steps: readonly FamilyStep[];
}

interface RowViewProps extends Family {
  kata: Line;
  summary: string;
  /** Those with a line of their own. */
  variants: readonly Line[];
  /** The others, which share a sentence. */
  services: readonly Named[];
}

export function RowView({ number, continues, steps, kata, summary, variants, services }: RowViewProps) {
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
        <p className="mt-0.5 text-ink-2">
          {summary}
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
      {kata.isOpen && <Steps steps={steps} className="self-start max-wide:col-start-2 wide:mt-1" />}
    </li>
  );
}

const Title = ({ kata }: { kata: Line }) =>
  kata.isOpen ? (
    <Link href={`/katas/${kata.slug}`}>{kata.title}</Link>
  ) : (
    <span className="text-ink-2">{kata.title}</span>
  );

const Notes = ({ children }: { children: ReactNode }) => (
  <div className="mt-1.5 flex flex-wrap gap-x-5 gap-y-1 empty:hidden">{children}</div>
);

const Services = ({ variants }: { variants: readonly Named[] }) =>
  variants.length > 0 && (
    <p className="mt-1.5 text-13 text-ink-3">
      Optional: the same problem{' '}
      {variants.map((kata, index) => (
        <Fragment key={kata.slug}>
          {index > 0 && (index < variants.length - 1 ? ', ' : ' or ')}
          <Link href={`/katas/${kata.slug}`} className="whitespace-nowrap text-ink-2">
            {kata.title}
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
