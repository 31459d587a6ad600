/**
 * What one execution looked like, event by event: enough to draw it and to step through it without running anything again.
 *
 * The shape is one for all katas. What differs between them (a vector clock, a Raft term, a ledger) lives in `state` and `ledger`,
 * as plain JSON under names the kata chooses.
 */
import { z } from 'zod';

/** Where a message goes; `id` is shared by its send, its delivery and its loss, and by no other message. */
export const messageSchema = z.object({
  id: z.number().int().nonnegative(),
  from: z.number().int(),
  to: z.number().int(),
  /** The kata's own word for it, such as `RequestVote`; absent where messages have no type. */
  type: z.string().optional(),
  /** What it carried, as the submission wrote it. */
  body: z.json().optional(),
  /** When it arrives, in the trace's time, and its duplicate after it; empty if the network loses it. Absent if the judge kept no note. */
  arrives: z.array(z.number()).optional(),
});
export type TraceMessage = z.infer<typeof messageSchema>;

export const eventKinds = [
  'local',
  'send',
  'receive',
  'timer',
  'start',
  'drop',
  'duplicate',
  'crash',
  'restart',
  'pause',
  'resume',
  'partition',
  'heal',
] as const;

export const traceEventSchema = z.object({
  /** Virtual milliseconds; in kata 1, where there is no clock but the logical one, the tick. */
  at: z.number(),
  /** The node it happened to, by index into the lanes. */
  node: z.number().int().nonnegative(),
  kind: z.enum(eventKinds),
  message: messageSchema.optional(),
  /** What the node sent within this event, where the kata's sends are no events of their own. */
  sent: z.array(messageSchema).optional(),
  /** The node's observable state after the event, as the submission reported it. */
  state: z.record(z.string(), z.json()),
  /** What the judge's own books say after the event; only what differs from `state` or has no place there. */
  ledger: z.record(z.string(), z.json()).optional(),
  /** When the node's timers are due, as they stand after the event: the next ten at most, the earliest first. */
  timers: z.array(z.number()).optional(),
  /** What the submission printed during the event: its beginning, with an ellipsis, if it was long. */
  console: z.string().optional(),
});
export type TraceEvent = z.infer<typeof traceEventSchema>;

/** One direction of a link that loses every message for a while; without `until`, to the end of the trace. */
export const cutSchema = z.object({
  from: z.number().int().nonnegative(),
  to: z.number().int().nonnegative(),
  since: z.number(),
  until: z.number().optional(),
});
export type Cut = z.infer<typeof cutSchema>;

/** Events of which the trace tells no more than that they were. */
export const omittedSchema = z.object({
  /** Index into `events`: they took place between this one and the one before it. */
  before: z.number().int().nonnegative(),
  /** How many. */
  events: z.number().int().positive(),
  /** What they were, where few words tell: `2,455 more calls of get`. */
  what: z.string().optional(),
});
export type Omitted = z.infer<typeof omittedSchema>;

export const traceSchema = z.object({
  /** How many lanes. */
  nodes: z.number().int().positive(),
  /** What the nodes call one another, by index; absent where each one's id is its index. */
  ids: z.array(z.number().int()).optional(),
  /** What the lanes are called, by index, where they are no nodes: `Request A`, `Store`. */
  lanes: z.array(z.string()).optional(),
  /** In the order in which they took place. A counterexample’s leaves out timers that ran out and changed nothing. */
  events: z.array(traceEventSchema),
  /** Partitions, link by link. */
  cuts: z.array(cutSchema).optional(),
  /** Where events are missing that were too many to keep, in order. Absent where none are, and in older verdicts. */
  omitted: z.array(omittedSchema).optional(),
});
export type Trace = z.infer<typeof traceSchema>;
