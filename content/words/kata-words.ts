/**
 * What a kata tells the diagram, the verdict and the viewer about its traces. A kata exports `words: KataWords` from
 * `words/words.ts` in its folder. Only `laneNoun` is required; generic.ts has the default for every other member.
 *
 * Words run in the browser, on traces that a learner's code produced. They must not throw on any state or message, and
 * must pass a submission's text through `inLine` or `visibleText`.
 */
import type { Logs } from '#contract/verdict/logs.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { DiagramWords } from './diagram-words.ts';
import type { Polling } from './polls.ts';
import type { Scene } from './scene.ts';
import type { Flight, PartsReader, TraceTable } from './tables.ts';
import type { KataTelling } from './telling.ts';
import type { TimeUnit } from './time.ts';

export interface KataWords {
  /** What one lane is, capitalised: "Node", "Process". */
  laneNoun: string;
  /** A lane's own name: "Store". Without one, a lane is its noun and its id. Default: the trace's `lanes`. */
  laneName?: (trace: Trace, lane: number) => string | undefined;
  /** A lane's own name inside a sentence. Default: "the store". */
  laneInText?: (name: string) => string;
  /** The unit of an event's `at`. Default: ticks. */
  time?: TimeUnit;
  /** A letter that orders an event among those of the same time, as in "427b". Default: none. */
  turnLetter?: (trace: Trace, index: number) => string;

  /** Whether a trace looks like this kata's. The site asks only if it has no slug for the trace. Default: never. */
  recognises?: (trace: Trace) => boolean;
  /** Other words for a special kind of trace, such as the single event that stands for a static check. */
  variantFor?: (trace: Trace) => KataWords | undefined;

  /** Words for events, messages and broken rules. Default: each event shows the fields of its state. */
  tell?: (scene: Scene) => Partial<KataTelling>;
  /** Earlier events that cause this one through no message, such as votes that the judge collects. Default: none. */
  unseenCauses?: (trace: Trace, index: number) => readonly number[];
  /** For a kata of replicated logs: the logs after an event, which pages draw as boxes above the diagram. */
  logs?: ((scene: Scene) => (index: number) => Logs) | null;
  /** The viewer's state tables. Default: one row per state field and one column per lane. */
  state?: (scene: Scene) => PartsReader;
  /** The program's fields that those tables show. The viewer leaves them out of a node's own. Default: none. */
  tabledFields?: readonly string[];
  /** A message in the viewer's list of those in flight. Default: its type. */
  inFlight?: (trace: Trace, message: TraceMessage) => Pick<Flight, 'what' | 'contents'>;
  /** The table of events below a diagram. Default: one row per event and one column per state field. */
  table?: (scene: Scene) => TraceTable;
  /** A sentence that explains this counterexample's diagram and table, or an empty string. */
  tableNote?: (scene: Scene) => string;
  /** Labels for keys of a verdict's `coverage`. Stored verdicts fix the keys, so a label is how to reword one. */
  coverage?: Readonly<Record<string, string>>;

  /** Which repetitive events the story folds into one line. Default: none. */
  folding?: Folding;
  /** For a kata of clients and services: how to tell that a client repeats itself. Every diagram folds such polls. */
  polling?: Polling | null;
  /** For a kata of calls and answers: the viewer's short story lists the calls. Default: it lists the causes. */
  calls?: Calls | null;
  /** Whether the short story leaves out this cause, unless the verdict cites it. Default: it lists every cause. */
  isMinor?: (scene: Scene, index: number) => boolean;
  /** Whether to hide the events after a violation. Leave it off if a rule can be about a whole trace. */
  endsAtViolation?: boolean;
  /** Whether to hide timers that sent nothing, and changed nothing that the judge checks. */
  hidesIdleTimers?: boolean;
  /** Shortens a pass's sample for the verdict pane. The viewer still shows every event. */
  outline?: (trace: Trace) => Trace;

  diagram?: Partial<DiagramWords>;
}

/** A kata's words with every default filled in. */
export type Words = Required<Omit<KataWords, 'diagram'>> & { diagram: DiagramWords };

export interface Folding {
  /** Whether an event changes nothing, compared with the previous one on its lane. */
  isIdle: (event: TraceEvent, earlier: TraceEvent, trace: Trace) => boolean;
  /** The shortest run to fold. A shorter one is quicker to read than to open. */
  leastFolded: number;
  /** Names a folded run: "24 heartbeats". */
  inWords: (run: readonly TraceEvent[], scene: Scene) => string;
  /** Whether a verdict's diagram folds them too. Default: only the viewer does. */
  inEveryDiagram?: boolean;
}

interface Calls {
  /** Column heads for a row's `at`, `from`, `call` and `answer`. */
  heads: readonly [string, string, string, string];
  rows: (trace: Trace) => CallRow[];
  /** Whether a message is a call, rather than an answer. */
  isCall: (trace: Trace, message: TraceMessage) => boolean;
  /** Whether an event that is not a call always gets a row, as a failover does. */
  alsoLists?: (event: TraceEvent) => boolean;
}

export interface CallRow {
  /** Index of the event in which the call takes effect. */
  event: number;
  /** Milliseconds of the trace. */
  at: number;
  /** The caller: "A". */
  from: string;
  /** "insert claim", "create 19.99 EUR". */
  call: string;
  /** A second, quieter line: its options or its condition. */
  detail?: string;
  /** "true", "ch_1", "STORE_UNAVAILABLE"; "not received" if the caller died first. */
  answer: string;
  /** What the answer does not reveal: "took effect anyway". */
  remark?: string;
}
