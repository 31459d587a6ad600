/** A kata's groups as indices of nodes. A kata without any has a single group, whose size varies. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { getsOperation } from '#contract/folder/groups.ts';
import type { GroupIds } from '#contract/judge/suite-link.ts';

export interface Group {
  /** Undefined in a kata without groups. */
  name: string | undefined;
  nodes: number[];
  requests: boolean | readonly string[];
  mayCrash: boolean;
  /** How many of its nodes may crash for good. */
  spare: number;
}

/** The groups follow each other in the order of kata.json. */
export function groupsIn({ groups, survivors: usual }: Description, size: number): Group[] {
  const spare = (count: number, survivors: string): number =>
    survivors === 'all' ? 0 : survivors === 'any' ? count - 1 : Math.floor((count - 1) / 2);
  if (!groups)
    return [{ name: undefined, nodes: range(size), requests: true, mayCrash: true, spare: spare(size, usual) }];
  let next = 0;
  return Object.entries(groups).map(([name, { size, survivors = usual, requests }]) => ({
    name,
    nodes: range(size).map(() => next++),
    requests,
    mayCrash: survivors !== 'all',
    spare: spare(size, survivors),
  }));
}

/** The nodes that get this operation. Without one: those that get any. */
export function askedNodes(description: Description, size: number, operation?: string): number[] {
  if (!description.groups) return range(size);
  const operations = operation === undefined ? Object.keys(description.operations) : [operation];
  return groupsIn(description, size).flatMap((group) =>
    operations.some((one) => getsOperation(group, one)) ? group.nodes : [],
  );
}

/** `node` itself if its group gets the operation, and otherwise a node that does. */
export function nodeThatGets(description: Description, size: number, operation: string, node: number): number {
  if (!description.groups) return node;
  const asked = askedNodes(description, size, operation);
  return asked.includes(node) ? node : asked[node % asked.length]!;
}

/** As programs and suites see the groups. Undefined in a kata without any. */
export const idsByGroup = (description: Description, ids: readonly number[]): GroupIds | undefined =>
  description.groups &&
  Object.fromEntries(
    groupsIn(description, ids.length).map(({ name, nodes }) => [name!, nodes.map((node) => ids[node]!)]),
  );
