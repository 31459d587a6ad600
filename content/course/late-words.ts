/** Shows the sum behind late credit, alike to learners, to instructors and in exports. Pure, and shared with the browser. */
import { counted } from '#contract/text/counted.ts';
import type { LateCredit } from './credit.ts';

/** "8 points on time + 50% of 12 gained late". */
export const lateSumWords = ({ onTime, gained, percent }: LateCredit): string =>
  onTime > 0
    ? `${counted(onTime, 'point')} on time + ${percent}% of ${gained} gained late`
    : `${percent}% of ${counted(gained, 'point')} gained late`;
