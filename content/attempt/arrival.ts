/**
 * Marks a submission as pasted, from the share of its text that arrived at once (`pastedPercent`). Code that is pasted in
 * pieces gets no mark, so no page may say how unmarked code arrived.
 */

/** Pasting a helper of a few lines is normal. A submission counts as pasted from this share upwards. */
export const pastedFromPercent = 50;

/** `pastedPercent` is null until a worker takes the submission, and for submissions made before it was recorded. */
export const isPasted = (pastedPercent: number | null): boolean =>
  pastedPercent !== null && pastedPercent >= pastedFromPercent;
