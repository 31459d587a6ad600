/** Merges two lists of texts, field by field. Pure. */

export const choices = ['theirs', 'mine', 'both'] as const;
export type Choice = (typeof choices)[number];

/** Index of a text. */
type Field = number;

export interface Difference {
  field: Field;
  left: string;
  right: string;
}

export const differences = (theirs: readonly string[], mine: readonly string[]): Difference[] =>
  mine
    .map((right, field) => ({ field, left: theirs[field] ?? '', right }))
    .filter((difference) => difference.left !== difference.right);

/** The choice for a field. It defaults to this tab's text, unless that is empty. */
export const choiceOf = ({ field, right }: Difference, chosen: Readonly<Record<Field, Choice>>): Choice =>
  chosen[field] ?? (right === '' ? 'theirs' : 'mine');

/** A field without a choice keeps this tab's text, unless that is empty. `both` puts this tab's text below theirs. */
export function merge(
  theirs: readonly string[],
  mine: readonly string[],
  chosen: Readonly<Record<Field, Choice>>,
): string[] {
  return mine.map((right, field) => {
    const left = theirs[field] ?? '';
    switch (choiceOf({ field, left, right }, chosen)) {
      case 'mine':
        return right;
      case 'theirs':
        return left;
      case 'both':
        return [left, right].filter((text) => text !== '').join('\n\n');
    }
  });
}
