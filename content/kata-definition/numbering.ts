/** Variants and sequels stand under a kata and share its number, so adding one shifts no other. Pure. */
import type { Kata } from './kata.ts';

/** The slug of the kata that this one stands under. Undefined if it has a number of its own. */
export const parentOf = ({ variantOf, sequelOf }: Kata): string | undefined => variantOf ?? sequelOf;

/** Counts from 1. */
export function numberOf(kata: Kata, katas: readonly Kata[]): number {
  const numbered = katas.filter((one) => parentOf(one) === undefined).map(({ slug }) => slug);
  return numbered.indexOf(parentOf(kata) ?? kata.slug) + 1;
}

export const sequelsOf = ({ slug }: Kata, katas: readonly Kata[]): Kata[] =>
  katas.filter(({ sequelOf }) => sequelOf === slug);
