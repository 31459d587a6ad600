/** Faults as a schedule holds them. Their kinds, targets and repairs come from the contract's table. */
import {
  faults,
  type FaultKind,
  findFault,
  isLinkFault,
  type LinkFaultKind,
  type NodeFaultKind,
} from '#contract/verdict/faults.ts';

/** `at` is in virtual milliseconds, and `node` is an index. */
export interface NodeFault {
  kind: NodeFaultKind;
  at: number;
  node: number;
}

/** Strikes the link from `node` to `to`, in that direction only. */
export interface LinkFault {
  kind: LinkFaultKind;
  at: number;
  node: number;
  to: number;
}

export type WorldFault = NodeFault | LinkFault;

/** The kinds that last until another kind repairs them. */
export type LastingKind = {
  [Kind in FaultKind]: (typeof faults)[Kind] extends { endsWith: string } ? Kind : never;
}[FaultKind];

/** Whether the fault strikes a link, and so has a `to`. */
export const isOnLink = (fault: WorldFault): fault is LinkFault => isLinkFault(fault.kind);

/** The fault, followed by its repair at `until`. */
export const lasting = (fault: WorldFault & { kind: LastingKind }, until: number): WorldFault[] => [
  fault,
  { ...fault, kind: faults[fault.kind].endsWith, at: until } as WorldFault,
];

/** Whether `repair` is the kind that undoes `fault`, on the same node or link. Ignores their times. */
export const undoes = (repair: WorldFault, fault: WorldFault): boolean =>
  repair.kind === findFault(fault.kind)?.endsWith && repair.node === fault.node && farEnd(repair) === farEnd(fault);

/** The fault with each node index mapped. Undefined if it strikes a node that maps to undefined, or a link of one. */
export function renumbered(fault: WorldFault, indexOf: (node: number) => number | undefined): WorldFault | undefined {
  const node = indexOf(fault.node);
  if (node === undefined) return undefined;
  if (!isOnLink(fault)) return { ...fault, node };
  const to = indexOf(fault.to);
  return to === undefined ? undefined : { ...fault, node, to };
}

const farEnd = (fault: WorldFault): number | undefined => (isOnLink(fault) ? fault.to : undefined);
