/**
 * The faults that the simulated world inflicts, one row each. The world, the shrinkers, the books, the diagram and
 * the words ask this table.
 */

export interface FaultTraits {
  /** Its target: one node, or one direction of a link. */
  on: 'node' | 'link';
  /** The kind that undoes it. Absent on a kind that is itself a repair. */
  endsWith?: string;
  /** The node's condition afterwards. `down` has lost its memory and timers; `paused` keeps them. Absent for a link. */
  leaves?: 'up' | 'down' | 'paused';
  /** For a story: "node 2 crashes". */
  verb: string;
}

/** Append new kinds: their order feeds the trace hash. */
export const faults = {
  crash: { on: 'node', endsWith: 'restart', leaves: 'down', verb: 'crashes' },
  restart: { on: 'node', leaves: 'up', verb: 'restarts' },
  pause: { on: 'node', endsWith: 'resume', leaves: 'paused', verb: 'is paused' },
  resume: { on: 'node', leaves: 'up', verb: 'resumes' },
  cut: { on: 'link', endsWith: 'heal', verb: 'is cut' },
  heal: { on: 'link', verb: 'heals' },
} as const satisfies Record<string, FaultTraits>;

export type FaultKind = keyof typeof faults;
type KindOn<Target> = { [Kind in FaultKind]: (typeof faults)[Kind]['on'] extends Target ? Kind : never }[FaultKind];
export type NodeFaultKind = KindOn<'node'>;
export type LinkFaultKind = KindOn<'link'>;

/** Undefined if the event kind is not a fault. */
export const findFault = (kind: string): FaultTraits | undefined =>
  Object.hasOwn(faults, kind) ? faults[kind as FaultKind] : undefined;

export const isNodeFault = (kind: string): kind is NodeFaultKind => findFault(kind)?.on === 'node';
export const nodeFaultKinds: readonly NodeFaultKind[] = Object.keys(faults).filter(isNodeFault);
export const isLinkFault = (kind: string): kind is LinkFaultKind => findFault(kind)?.on === 'link';

/** The condition that an event of this kind ends: `down` for a restart, `paused` for a resume, otherwise undefined. */
export const conditionEndedBy = (kind: string): FaultTraits['leaves'] =>
  Object.values<FaultTraits>(faults).find(({ endsWith }) => endsWith === kind)?.leaves;

/** Whether an event of this kind takes its node down, so that it loses its memory. */
export const takesDown = (kind: string): boolean => findFault(kind)?.leaves === 'down';

/** Whether an event of this kind brings a node back that was down. */
export const bringsBack = (kind: string): boolean => conditionEndedBy(kind) === 'down';
