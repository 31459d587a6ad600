/** Says whether a submission was typed or pasted, from the share of its text that arrived at once (`pastedPercent`). */

/** Pasting a helper of a few lines is normal. A submission counts as pasted from this share upwards. */
export const pastedFromPercent = 50;

/** `pastedPercent` is null until a worker takes the submission, and for submissions made before it was recorded. */
export const isPasted = (pastedPercent: number | null): boolean =>
  pastedPercent !== null && pastedPercent >= pastedFromPercent;

/** Worded for a list of facts. Null if unknown. */
export function arrivalWord(pastedPercent: number | null): 'pasted' | 'typed' | null {
  if (pastedPercent === null) return null;
  return isPasted(pastedPercent) ? 'pasted' : 'typed';
}

/** Worded for a line of its own. Null if unknown. */
export function arrivalWords(pastedPercent: number | null): string | null {
  if (pastedPercent === null) return null;
  return isPasted(pastedPercent) ? `Pasted: ${pastedPercent}% of the code was inserted in bulk` : 'Typed';
}
