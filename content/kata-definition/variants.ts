/** A kata and its variants, which repeat its problem on real services, are a family. Pure. */
import type { Kata } from './kata.ts';

export const isVariant = ({ variantOf }: Kata): boolean => variantOf !== undefined;

export const variantsOf = ({ slug }: Kata, katas: readonly Kata[]): Kata[] =>
  katas.filter(({ variantOf }) => variantOf === slug);

/** Takes any member, and returns the kata followed by its variants. */
export function kataFamily(member: Kata, katas: readonly Kata[]): Kata[] {
  const { slug, variantOf: head = slug, own } = member;
  // An own kata has no variants, and `katas` lacks it unless a course sets it.
  if (own) return [katas.find((kata) => kata.slug === slug) ?? member];
  return katas.filter((kata) => (kata.variantOf ?? kata.slug) === head);
}

/** A variant's name beside its kata's: "on etcd". */
export const onService = ({ shortTitle }: Kata): string => `on ${shortTitle}`;
