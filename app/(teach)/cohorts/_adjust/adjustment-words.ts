import type { Adjustment } from '#content/course/enrolment.ts';
import { counted } from '#contract/text/counted.ts';

/** "Set to 7.5 points, due Fri 12 Feb, 23:59". `due` is in words already, and only earlier versions set one. */
export function adjustmentWords({ points, exempt }: Pick<Adjustment, 'points' | 'exempt'>, due: string | null): string {
  if (exempt) return 'Exempt';
  if (points === null) return `Due time set to ${due}`;
  return `Set to ${counted(points, 'point')}${due === null ? '' : `, due ${due}`}`;
}
