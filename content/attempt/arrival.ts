/** How the text of a submission arrived, from the share of it that came in at once (`pastedPercent` of a submission). */

/** Pasting a helper of a few lines is normal. From this share on, a submission is called pasted. */
export const pastedFromPercent = 50;

/** `pastedPercent`: null for what was handed in before this was kept. */
export const isPasted = (pastedPercent: number | null): boolean =>
  pastedPercent !== null && pastedPercent >= pastedFromPercent;

/** Within a list of facts; null where nothing is known. */
export function arrivalWord(pastedPercent: number | null): 'pasted' | 'typed' | null {
  if (pastedPercent === null) return null;
  return isPasted(pastedPercent) ? 'pasted' : 'typed';
}

/** For a line of its own; null where nothing is known. */
export function arrivalWords(pastedPercent: number | null): string | null {
  if (pastedPercent === null) return null;
  return isPasted(pastedPercent) ? `Pasted: ${pastedPercent}% of the code was inserted in bulk` : 'Typed';
}
