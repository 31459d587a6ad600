/** Admit takes one click, so a browser keeps its place in the list even after it has stopped waiting. Pure. */

/** Updates the places in `before`, and adds newcomers at the end. */
export function placesInLine<One extends { session: string }>(before: readonly One[], waiters: readonly One[]): One[] {
  // A map keeps a key's first position and its last value.
  return [...new Map([...before, ...waiters].map((one) => [one.session, one])).values()];
}
