/** Points have two decimal places. Pure, and shared with the browser. */

export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

/** The sum of the figures as they are shown. */
export const totalOf = (all: readonly { points: number }[]): number =>
  roundPoints(all.reduce((sum, { points }) => sum + points, 0));

/** The most that one learner's grades can add up to. */
export const possibleIn = (grades: readonly { outOf: number; exempt?: true | undefined }[]): number =>
  grades.reduce((sum, { outOf, exempt }) => (exempt ? sum : sum + outOf), 0);
