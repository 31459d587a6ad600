/** A kata's groups as indices of nodes. A kata without any has a single group, whose size varies. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import type { GroupIds } from '#contract/judge/suite-link.ts';

export interface Group {
  /** Undefined in a kata without groups. */
  name: string | undefined;
  nodes: number[];
  takesRequests: boolean;
  mayCrash: boolean;
  /** How many of its nodes may crash for good. */
  spare: number;
}

/** The groups follow each other in the order of kata.json. */
export function groupsIn({ groups, survivors: usual }: Description, size: number): Group[] {
  const spare = (count: number, survivors: string): number =>
    survivors === 'all' ? 0 : survivors === 'any' ? count - 1 : Math.floor((count - 1) / 2);
  if (!groups)
    return [{ name: undefined, nodes: range(size), takesRequests: true, mayCrash: true, spare: spare(size, usual) }];
  let next = 0;
  return Object.entries(groups).map(([name, { size, survivors = usual, requests }]) => ({
    name,
    nodes: range(size).map(() => next++),
    takesRequests: requests,
    mayCrash: survivors !== 'all',
    spare: spare(size, survivors),
  }));
}

/** The nodes that get requests. */
export const askedNodes = (description: Description, size: number): number[] =>
  groupsIn(description, size).flatMap(({ nodes, takesRequests }) => (takesRequests ? nodes : []));

/** As programs and suites see the groups. Undefined in a kata without any. */
export const idsByGroup = (description: Description, ids: readonly number[]): GroupIds | undefined =>
  description.groups &&
  Object.fromEntries(
    groupsIn(description, ids.length).map(({ name, nodes }) => [name!, nodes.map((node) => ids[node]!)]),
  );
