/** The previous and next learner in a list, for the pager of a learner's page or a marking page. Pure. */
import type { ComponentProps } from 'react';
import type { Pager } from '#app/(teach)/cohorts/_cohort/pager.tsx';

/** A learner who has left the list, for example because they are no longer stuck, counts as before its first entry. */
export function neighboursIn(
  list: readonly { id: string; name: string }[],
  id: string,
  hrefOf: (id: string) => string,
): ComponentProps<typeof Pager> {
  const at = list.findIndex((one) => one.id === id);
  const linked = (other?: (typeof list)[number]) => (other ? { name: other.name, href: hrefOf(other.id) } : null);
  return {
    previous: linked(list[at - 1]),
    next: linked(list[at + 1]),
    place: at < 0 ? `${list.length} in the list` : `${at + 1} of ${list.length}`,
  };
}
