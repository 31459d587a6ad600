/** Arranges katas in rows, one per family, as home and Progress list them. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { numberOf, parentOf } from '../kata-definition/numbering.ts';
import { isVariant, variantsOf } from '../kata-definition/variants.ts';
import { familySteps, type FamilyStep } from './family-steps.ts';
import { marksOf, type Earner, type Mark } from './marks.ts';

export interface Family {
  /** Null for an own kata, for a sequel, and for a variant that stands apart from its kata. */
  number: number | null;
  /** For a sequel, the number of its kata. */
  continues: number | null;
  steps: readonly FamilyStep[];
  marks: readonly Mark[];
  /** The first row of a list names the steps for the others. */
  isFirst: boolean;
}

interface Row {
  kata: Kata;
  variants: Kata[];
  family: Family;
}

/** A variant stands in its kata's row if `listed` holds both. A sequel has steps of its own, and so a row. */
export const familyRows = (learner: Earner, listed: readonly Kata[], all: readonly Kata[]): Row[] =>
  listed
    .filter(({ variantOf }) => !listed.some(({ slug }) => slug === variantOf))
    .map((kata, index) => {
      // A course may set a variant without its kata. The rest of the family then says nothing about that row.
      const among = isVariant(kata) ? [kata] : all;
      const family = {
        number: parentOf(kata) === undefined && !kata.own ? numberOf(kata, all) : null,
        continues: kata.sequelOf === undefined ? null : numberOf(kata, all),
        steps: familySteps(learner.work, kata, among),
        marks: marksOf(learner, kata, among),
        isFirst: index === 0,
      };
      return { kata, variants: variantsOf(kata, listed), family };
    });
