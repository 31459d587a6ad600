/** Folds the rounds in which a client only repeats itself. The first round stays, to show what the others are. */
import { counted } from '#contract/text/counted.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { enumerated, inLine } from './reading.ts';
import { type Round, roundsOf } from './rounds.ts';

/** What a kata of clients and services knows about their rounds. */
export interface Polling {
  isClient: (trace: Trace, lane: number) => boolean;
  /** A call's name, in a word or two. */
  nameOf: (trace: Trace, call: TraceMessage) => string;
  /** The same text for two rounds that repeat each other. Null for a round that must never fold. */
  gistOf: (round: readonly TraceEvent[]) => string | null;
  /** Events that merely clear up after polls, such as the expiry of an unused lease. They always fold. */
  leftovers?: {
    among: (trace: Trace, kept: ReadonlySet<number>) => number[];
    inWords: (events: readonly TraceEvent[]) => string;
  };
}

/** Events `first` to `last`. `what` names them: "B: 5 more rounds of grant, txn". */
export interface Fold {
  first: number;
  last: number;
  what: string;
}

/** Each folded event's round. A leftover has none. */
type Folded = Map<number, Round | null>;

/** A single retry is part of the story. */
const repeatsMin = 2;
/** A message that takes this many milliseconds longer makes its round a different one. */
const slowMs = 250;
/** More characters than this do not fit across a phone's diagram. */
const wordsMax = 40;
/** Overlapping rounds could otherwise unfold one another, back to the first. */
const unfoldingPasses = 2;

/** In order. A round stays whole if any of its events is `kept`, and no fold spans a gap in the trace. */
export function foldedPolls(trace: Trace, polling: Polling | null, kept: ReadonlySet<number>): Fold[] {
  if (!polling) return [];
  const folded: Folded = new Map();
  for (const index of polling.leftovers?.among(trace, kept) ?? []) if (!kept.has(index)) folded.set(index, null);
  for (const round of repeatsIn(trace, polling))
    if (!round.events.some((index) => kept.has(index))) for (const index of round.events) folded.set(index, round);
  for (let pass = 0; pass < unfoldingPasses; pass++)
    for (const round of shreddedAmong(trace, folded)) for (const index of round.events) folded.delete(index);

  return runsOf(trace, folded).map((run) => {
    const first = run[0]!;
    const rounds = roundsIn(run, folded);
    const what =
      rounds.length > 0
        ? inWords(trace, polling, rounds, first)
        : polling.leftovers!.inWords(run.map((index) => trace.events[index]!));
    return { first, last: run.at(-1)!, what };
  });
}

function runsOf({ events, omitted }: Trace, folded: Folded): number[][] {
  const gaps = new Set(omitted?.map(({ before }) => before));
  const runs: number[][] = [];
  for (const index of events.keys()) {
    if (!folded.has(index)) continue;
    if (folded.has(index - 1) && !gaps.has(index)) runs.at(-1)!.push(index);
    else runs.push([index]);
  }
  return runs;
}

const roundsIn = (run: readonly number[], folded: Folded): Round[] => [
  ...new Set(run.flatMap((index) => folded.get(index) ?? [])),
];

/** The rounds that other events interrupt more than once, as in a race. Their folds would be harder to read. */
function shreddedAmong(trace: Trace, folded: Folded): Round[] {
  const pieces = runsOf(trace, folded).flatMap((run) => roundsIn(run, folded));
  return [...Map.groupBy(pieces, (round) => round)].flatMap(([round, own]) => (own.length > 2 ? [round] : []));
}

interface Streak {
  gist: string;
  repeats: Round[];
}

/** The rounds that equal their client's previous one with the same first call. */
function repeatsIn(trace: Trace, polling: Polling): Round[] {
  const streaks: Streak[] = [];
  /** By client, then by first call. */
  const open = new Map<number, Map<string | undefined, Streak>>();
  for (const round of roundsOf(trace, (lane) => polling.isClient(trace, lane))) {
    const events = round.events.map((index) => trace.events[index]!);
    const content = polling.gistOf(events);
    if (content === null) {
      // After news, such as a restart, the reader must see what the client does next.
      open.delete(round.client);
      continue;
    }
    const gist = `${content} ${events.flatMap(fatesOf).join()}`;
    const [call] = callsOf(trace, polling, round);
    const own = open.get(round.client) ?? new Map<string | undefined, Streak>();
    const streak = own.get(call);
    if (streak?.gist === gist) streak.repeats.push(round);
    else {
      const begun: Streak = { gist, repeats: [] };
      streaks.push(begun);
      open.set(round.client, own.set(call, begun));
    }
  }
  return streaks.flatMap(({ repeats }) => (repeats.length >= repeatsMin ? repeats : []));
}

const fatesOf = ({ at, sent = [] }: TraceEvent): string[] =>
  sent.map(({ arrives }) => arrives?.map((arrival) => Math.floor((arrival - at) / slowMs)).join() ?? 'unknown');

/** The names of the calls that were served, or else of those that never arrived. */
function callsOf(trace: Trace, { nameOf }: Polling, { served, events }: Round): string[] {
  const calls = served.length > 0 ? served : events.flatMap((index) => trace.events[index]!.sent ?? []);
  return calls.map((call) => nameOf(trace, call));
}

/** Another lane's event may split a round between two folds. It counts in the one in which it begins. */
function inWords(trace: Trace, polling: Polling, rounds: readonly Round[], first: number): string {
  const begun = rounds.filter(({ events }) => events[0]! >= first);
  if (begun.length === 0) return `${clientsOf(trace, rounds)}: the rest of that round`;
  const calls = begun.map((round) => callsOf(trace, polling, round));
  const names = [...new Set(calls.flat())];
  const areAlike = calls.every((own) => own.join() === calls[0]!.join());
  const count =
    areAlike && names.length !== 1 ? counted(begun.length, 'more round') : counted(calls.flat().length, 'more call');
  const brief = `${clientsOf(trace, begun)}: ${count}`;
  const whole = `${brief} of ${names.join(', ')}`;
  return names.length > 0 && whole.length <= wordsMax ? whole : brief;
}

/** "B and C". */
function clientsOf({ lanes }: Trace, rounds: readonly Round[]): string {
  const clients = [...new Set(rounds.map(({ client }) => client))].sort((one, other) => one - other);
  if (clients.length > 3) return counted(clients.length, 'client');
  return enumerated(clients.map((lane) => inLine(lanes?.[lane]?.split(' ').at(-1) ?? lane, 12)));
}
