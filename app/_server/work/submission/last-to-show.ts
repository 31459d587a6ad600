/** Picks the submission that a page shows as the last, although an attempt's end may make several at once. Pure. */

/** One without a verdict comes first, because the page follows it, and so learns when the points are final. */
const outcomesInOrder = [null, 'passed', 'failed', 'crashed'];

/** `submissions` are newest first. */
export function lastToShow<Row extends { createdAt: Date; outcome: string | null }>(
  submissions: readonly Row[],
): Row | undefined {
  const last = submissions.filter(({ createdAt }) => createdAt.getTime() === submissions[0]!.createdAt.getTime());
  return outcomesInOrder.flatMap((wanted) => last.filter(({ outcome }) => outcome === wanted))[0] ?? last[0];
}
