/**
 * The order in which pages and menus list assignments. Exports and the API keep the course's own order, which follows its
 * katas. Pure, and shared with the browser.
 */

/** The times are wall-clock times in one zone, or ms since 1970. */
interface Dated<Time> {
  title: string;
  supervised: boolean;
  opens: Time | null;
  due: Time | null;
  closes: Time | null;
}

const listedAt = <Time>({ supervised, opens, due, closes }: Dated<Time>): Time | null =>
  (supervised ? opens : due) ?? closes ?? opens;

/**
 * Compares homework by when it is due, or else closes, or else opens, and an exam by its opening. Assignments without a
 * date come last. In a tie, homework keeps its order and exams follow by title, because an exam's place among the katas
 * would give its own away.
 */
export function byDate<Time extends string | number>(one: Dated<Time>, other: Dated<Time>): number {
  const first = listedAt(one);
  const second = listedAt(other);
  if (first !== second) return second === null || (first !== null && first < second) ? -1 : 1;
  if (one.supervised && other.supervised) return one.title.localeCompare(other.title, 'en', { numeric: true });
  return Number(one.supervised) - Number(other.supervised);
}

/** Compares assignments' ids as `byDate` does. An id that the course lacks comes last. */
export function idsByDate({
  assignments,
}: {
  assignments: readonly (Dated<string> & { id: string })[];
}): (one: string, other: string) => number {
  const places = new Map(assignments.toSorted(byDate).map(({ id }, place) => [id, place]));
  return (one, other) => (places.get(one) ?? places.size) - (places.get(other) ?? places.size);
}
