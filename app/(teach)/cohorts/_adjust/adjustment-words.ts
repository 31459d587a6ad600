import { counted } from '#contract/text/counted.ts';

/** "Set to 7.5 points, due Fri 12 Feb, 23:59". `due` is in words already, and only earlier versions set one. */
export function adjustmentWords(points: number | null, due: string | null): string {
  if (points === null) return `Due time set to ${due}`;
  return `Set to ${counted(points, 'point')}${due === null ? '' : `, due ${due}`}`;
}
