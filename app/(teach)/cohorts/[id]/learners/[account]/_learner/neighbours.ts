/** Finds the previous and next learner in a list. Pure. */

interface Listed {
  id: string;
  name: string;
}

export interface Neighbours {
  previous: Listed | null;
  next: Listed | null;
  /** "2 of 4" */
  place: string;
}

/** A learner who has left the list, for example because they are no longer stuck, counts as before its first entry. */
export function neighboursIn(list: readonly Listed[], id: string): Neighbours {
  const at = list.findIndex((one) => one.id === id);
  return {
    previous: list[at - 1] ?? null,
    next: list[at + 1] ?? null,
    place: at < 0 ? `${list.length} in the list` : `${at + 1} of ${list.length}`,
  };
}
