/**
 * An execution that a person steers, move by move. A game is its opening and its moves, and is always played from the
 * start, so undoing a move and confirming a win need no state. The kata words each position, and a page only draws it.
 */
import { z } from 'zod';
import type { Logs } from '../verdict/logs.ts';
import type { Counterexample } from '../verdict/verdict.ts';

export const movesMax = 200;

/** A move is a name that a position offered, such as `fire 0`. Any other name is impossible. */
export const movesSchema = z.array(z.string().max(60)).max(movesMax);

export type Opening =
  /** Only the kata can read `setup`. */
  | { kind: 'level'; setup: unknown }
  /** Just after `step`, an index into the counterexample's events. */
  | { kind: 'counterexample'; counterexample: Counterexample; step: number };

export interface Game {
  opening: Opening;
  moves: readonly string[];
}

const index = z.number().int().nonnegative();

/** How a lane is drawn: `pending` like a candidate or a claim, `settled` like a leader or a stored answer. */
const strokeSchema = z.enum(['absent', 'plain', 'pending', 'settled', 'down']);
export type Stroke = z.infer<typeof strokeSchema>;

const laneSchema = z.object({
  /** "Node 0", "Request A", "Store". */
  name: z.string(),
  /** Before its first mark. */
  stroke: strokeSchema,
  /** What it is now: "Leader". */
  status: z.string(),
  /** Its state now. `stored` is the value on its disk, for a field that has one. */
  facts: z.array(z.object({ name: z.string(), value: z.string(), stored: z.string().optional() })),
});
export type Lane = z.infer<typeof laneSchema>;

const logEntrySchema = z.object({ term: index, command: z.string() });

const logsSchema: z.ZodType<Logs> = z.object({
  rows: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      entries: z.array(logEntrySchema),
      commitIndex: index.nullable(),
      leads: z.boolean().optional(),
      saved: index.optional(),
    }),
  ),
  lost: logEntrySchema.extend({ index }).optional(),
});

/** One row of the diagram. A move makes at least one. */
const markSchema = z.object({
  /** Counts from 1. The opening's marks have 0. */
  move: index,
  /** Null for what happens between the lanes: a message is dropped or copied, or time passes. */
  lane: index.nullable(),
  sign: z.enum(['event', 'crash', 'restart', 'charge', 'drop', 'copy', 'wait']),
  /** Each at most about 20 characters: "timer fires", "candidate, term 1". */
  title: z.string(),
  detail: z.string().optional(),
  /** The lane's stroke from here on, if it changes. */
  stroke: strokeSchema.optional(),
});
export type Mark = z.infer<typeof markSchema>;

/** A message or a call in the diagram. A copy is a further line from the same mark. */
const lineSchema = z.object({
  /** The mark at which it was sent. */
  sentAt: index,
  /** The lane for which it is bound. */
  to: index,
  /** The mark at which it arrived or, if that mark is not on lane `to`, was lost. Null while it is in flight. */
  endedAt: index.nullable(),
  answer: z.enum(['yes', 'no']).optional(),
});
export type Line = z.infer<typeof lineSchema>;

const offerSchema = z.object({
  move: z.string(),
  /** For its button: "Deliver", "Crash 0". */
  label: z.string(),
  /**
   * "Enter", "X", "+", "L", "K", "N", "W", or a digit; perhaps after "Shift+". Lanes may share a key, which then goes
   * to the chosen flight's sender, or else to the first.
   */
  key: z.string().optional(),
});
export type Offer = z.infer<typeof offerSchema>;

const choiceSchema = z.object({
  /** "Vote request", "Node 0". Empty if the labels say it all. */
  title: z.string(),
  detail: z.string(),
  /** The usual one first. */
  offers: z.array(offerSchema),
});

/** Its offers' keys apply while it is the chosen one. */
const flightSchema = choiceSchema.extend({
  line: index,
  /** It keeps this while it flies. A single letter is also the key that chooses it, and is no other key. */
  letter: z.string(),
});
export type Flight = z.infer<typeof flightSchema>;

/** Moves that concern no message: timers, crashes, the client. */
const groupSchema = z.object({
  title: z.string(),
  note: z.string().optional(),
  choices: z.array(
    choiceSchema.extend({
      lane: index.optional(),
      /** Stands under a lane's button on a phone. Default: the first word of `detail`. */
      caption: z.string().optional(),
    }),
  ),
});
export type Group = z.infer<typeof groupSchema>;

/** The first time that one of the kata's public checks failed. */
const breachSchema = z.object({
  /** A level names its goal by this id. */
  check: z.string(),
  /** What should hold: "At most one leader per term". */
  rule: z.string(),
  /** What happened instead: "Two leaders". */
  harm: z.string(),
  sentence: z.string(),
  /** The marks that show it. It happened at the last. */
  marks: z.array(index).min(1),
});
export type Breach = z.infer<typeof breachSchema>;

const positionSchema = z.object({
  lanes: z.array(laneSchema),
  /** If the lanes keep logs, the page draws those instead of their facts. */
  logs: logsSchema.optional(),
  marks: z.array(markSchema),
  lines: z.array(lineSchema),
  /** Each move and its effect, in words. */
  told: z.array(z.string()),
  /** "Messages in flight". */
  flightsTitle: z.string(),
  /** Oldest first. */
  flights: z.array(flightSchema),
  groups: z.array(groupSchema),
  /** Earliest first. */
  breaches: z.array(breachSchema),
  /** Why the game does not begin where the opening asked. */
  note: z.string().optional(),
  /** Set if the program has ended the execution, which leaves no move. A kata gives the generated module's line. */
  threw: z.object({ error: z.string(), line: z.number().optional(), column: z.number().optional() }).optional(),
});
export type Position = z.infer<typeof positionSchema>;

/** Every possible move. */
export const offeredIn = ({ flights, groups }: Position): string[] =>
  [...flights, ...groups.flatMap(({ choices }) => choices)].flatMap(({ offers }) => offers.map(({ move }) => move));

export const steeredSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('position'), position: positionSchema }),
  /** The move at this index was not on offer. */
  z.object({ kind: z.literal('impossible'), index }),
  /** The program or the opening cannot be played. The message is for the learner. */
  z.object({ kind: z.literal('unplayable'), message: z.string() }),
]);
export type Steered = z.infer<typeof steeredSchema>;
