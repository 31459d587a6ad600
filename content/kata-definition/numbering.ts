/** The catalogue's order, which the API and the exports keep. Variants and sequels stand under their kata. Pure. */
import type { Kata } from './kata.ts';

/** The slug of the kata that this one stands under. Undefined if it has a number of its own. */
export const parentOf = ({ variantOf, sequelOf }: Kata): string | undefined => variantOf ?? sequelOf;

/** Moves each kata under its parent, and otherwise keeps the order. */
export const inLearningOrder = (katas: readonly Kata[]): Kata[] =>
  katas.toSorted((one, other) => numberOf(one, katas) - numberOf(other, katas) || depthOf(one) - depthOf(other));

const depthOf = (kata: Kata): number => (parentOf(kata) === undefined ? 0 : 1);

/** Counts from 1. */
export function numberOf(kata: Kata, katas: readonly Kata[]): number {
  const parent = katas.find(({ slug }) => slug === parentOf(kata));
  if (parent) return numberOf(parent, katas);
  return katas.filter((one) => parentOf(one) === undefined).findIndex(({ slug }) => slug === kata.slug) + 1;
}
