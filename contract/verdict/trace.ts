/**
 * One execution, event by event: enough to draw it and step through it without running anything.
 *
 * All katas share this shape. Their own data (a vector clock, a Raft term, a ledger) goes in `state` and `ledger`, as
 * plain JSON under names that the kata chooses.
 */
import { z } from 'zod';
import { nodeFaultKinds } from './faults.ts';
import { actingLineSchema, ownValueSchema, variableSchema } from './variables.ts';

/** A message. Its send, delivery and loss share `id`, and no other message has it. */
const messageSchema = z.object({
  id: z.number().int().nonnegative(),
  from: z.number().int(),
  to: z.number().int(),
  /** The kata's name for it, such as `RequestVote`. Absent if messages have no type. */
  type: z.string().optional(),
  /** What it carried, as the submission wrote it. */
  body: z.json().optional(),
  /**
   * Its arrival time, followed by its duplicate's. Empty if the network loses it, and absent if the judge did not
   * record it.
   */
  arrives: z.array(z.number()).optional(),
});
export type TraceMessage = z.infer<typeof messageSchema>;

/** A node's faults are events on its lane. A link's are in the trace's `cuts`. */
export const eventKinds = [
  'local',
  'send',
  'receive',
  'timer',
  'start',
  'drop',
  'duplicate',
  'partition',
  'heal',
  ...nodeFaultKinds,
] as const;

const traceEventSchema = z.object({
  /** Virtual milliseconds, or the tick in a kata that has only logical time. */
  at: z.number(),
  /** The index of its node's lane. */
  node: z.number().int().nonnegative(),
  kind: z.enum(eventKinds),
  message: messageSchema.optional(),
  /** The messages sent during this event, in katas whose sends are not separate events. */
  sent: z.array(messageSchema).optional(),
  /** The node's observable state after the event, as the submission reported it. */
  state: z.record(z.string(), z.json()),
  /** The judge's own notes after the event. They hold only what differs from `state` or does not belong there. */
  ledger: z.record(z.string(), z.json()).optional(),
  /** When the node's next timers are due after the event, earliest first and at most ten. */
  timers: z.array(z.number()).optional(),
  /** What the submission printed during the event: its beginning, with an ellipsis, if it was long. */
  console: z.string().optional(),
  /** All of the node's own fields after the event, in the program's order. Absent if the judge did not read them. */
  variables: z.array(variableSchema).optional(),
  /** In the order in which they first acted. */
  lines: z.array(actingLineSchema).optional(),
});
export type TraceEvent = z.infer<typeof traceEventSchema>;

/** One direction of a link that loses every message for a while. Without `until`, it lasts to the end of the trace. */
const cutSchema = z.object({
  from: z.number().int().nonnegative(),
  to: z.number().int().nonnegative(),
  since: z.number(),
  until: z.number().optional(),
});
export type Cut = z.infer<typeof cutSchema>;

/** Something that a node holds for a while and must renew, such as a lease. */
const spanSchema = z.object({
  /** The index of its holder's lane. */
  node: z.number().int().nonnegative(),
  /** "lease A1". */
  name: z.string(),
  since: z.number(),
  /** When it was renewed, in order. The trace may lack the events that did so. */
  renewed: z.array(z.number()),
  /** When its holder could count on it, in order. Otherwise it lived, but the holder had no proof of that. */
  safe: z.array(z.object({ since: z.number(), until: z.number().optional() })),
  /** Absent if it lasts to the end of the trace, as is the `until` of a safe time. */
  end: z.object({ at: z.number(), how: z.enum(['expired', 'released']) }).optional(),
});
export type Span = z.infer<typeof spanSchema>;

/** Events that the trace counts but does not describe. */
const omittedSchema = z.object({
  /** An index into `events`. They happened just before that event. */
  before: z.number().int().nonnegative(),
  /** How many. */
  events: z.number().int().positive(),
  /** A short description, if there is one: `2,455 more calls of get`. */
  what: z.string().optional(),
});
export type Omitted = z.infer<typeof omittedSchema>;

export const traceSchema = z.object({
  /** How many lanes. */
  nodes: z.number().int().positive(),
  /** The nodes' ids, by index. Absent if each id equals its index. */
  ids: z.array(z.number().int()).optional(),
  /** Names of lanes that are not nodes, by index: `Request A`, `Store`. */
  lanes: z.array(z.string()).optional(),
  /** A folder kata's groups of nodes. Each lists the indices of its lanes, which are adjacent. */
  groups: z.array(z.object({ name: z.string(), nodes: z.array(z.number().int().nonnegative()) })).optional(),
  /** By lane, if any clock is wrong: what it shows when its node starts, and how fast it runs, where 1 is right. */
  clocks: z.array(z.object({ offsetMs: z.number(), rate: z.number() })).optional(),
  /** The title of the author's scene that this execution played as it was written. */
  scene: z.string().optional(),
  /** Set if the judge saw only what clients see, as in a folder kata. Each `ledger` then holds `EventNotes`. */
  clients: z.literal(true).optional(),
  /** In order. A counterexample leaves out timers that fired and changed nothing. */
  events: z.array(traceEventSchema),
  /** The values to which the events' `variables` point. */
  values: z.array(ownValueSchema).optional(),
  /** Partitions, link by link. */
  cuts: z.array(cutSchema).optional(),
  /** Leases and sessions, in the order in which they began. */
  spans: z.array(spanSchema).optional(),
  /**
   * The places, in order, at which there were too many events to keep. Absent if there are none, and in older verdicts.
   */
  omitted: z.array(omittedSchema).optional(),
  /** How the submission's language spells the names in this trace: `{ votedFor: 'voted_for' }`. Absent for JavaScript. */
  spelling: z.record(z.string(), z.string()).optional(),
});
export type Trace = z.infer<typeof traceSchema>;
