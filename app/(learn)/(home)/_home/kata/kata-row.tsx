/** One family's row: its kata, the same problem on real services, and the learner's steps. */
import type { ReactNode } from 'react';
import { onService } from '#content/kata-definition/variants.ts';
import type { Family } from '#content/standing/family-rows.ts';
import { FamilyRow, type Line } from '#ui/standing/family-row.tsx';
import { KataState, type KataStateProps } from './kata-state.tsx';

export interface Row extends KataStateProps {
  /** Whether to say that nobody asks for it. */
  optional: boolean;
  /** A cohort's points, languages and date. */
  terms: ReactNode;
}

interface KataRowProps extends Row {
  family: Family;
  variants: readonly Row[];
  /** A newcomer has enough to read, so an optional kata shows them only its title. */
  isNewcomer: boolean;
  withoutSteps: boolean;
}

/** A variant gets a line of its own only if there is something to say about it. */
const needsLine = ({ terms, summary, access }: Row): boolean =>
  Boolean(terms) || summary.running !== null || summary.practising || access !== 'usual';

export function KataRow({ family, variants, isNewcomer, withoutSteps, ...row }: KataRowProps) {
  const services = variants
    .filter((variant) => !needsLine(variant))
    .map(({ kata, summary }) => ({ slug: kata.slug, title: onService(kata), solved: summary.solved }));
  return (
    <FamilyRow
      {...family}
      kata={lineOf(row)}
      summary={isNewcomer && row.optional ? null : row.kata.summary}
      variants={variants.filter(needsLine).map(lineOf)}
      services={services}
      withoutSteps={withoutSteps}
    />
  );
}

const lineOf = ({ optional, terms, ...state }: Row): Line => ({
  slug: state.kata.slug,
  title: state.kata.title,
  solved: state.summary.solved,
  optional,
  notes: (
    <>
      <KataState {...state} />
      {terms}
    </>
  ),
});
