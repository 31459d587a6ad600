/** What a kata's states and messages mean to the space-time diagram. generic.ts has the default for every member. */
import type { Span, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export type LaneLook = 'plain' | 'dashed' | 'thick';
/** The diagram draws a `grant` heavier, and a `refuse` with a hollow head. */
export type MessageTone = 'plain' | 'grant' | 'refuse';

export interface DiagramWords {
  /** How to draw an event's lane from this event on. */
  laneLook: (event: TraceEvent) => LaneLook;
  /** The lanes from left to right. Null keeps their order, except that the sides of a partition stay together. */
  laneOrder: (trace: Trace) => readonly number[] | null;
  /** A lane whose labels need extra room on a phone if it is the last one; −1 for none. */
  wordyLane: (trace: Trace) => number;
  /** The lane that every other talks to, so that a cut is drawn beside the other end; −1 for none. */
  hub: (trace: Trace) => number;
  tone: (trace: Trace, message: TraceMessage) => MessageTone;
  /** A message that takes longer than this, in the trace's unit, is drawn as late. */
  lateAfter: (trace: Trace) => number;
  /** Whether a lost or late message that never arrives is drawn as a cause, if the event that sent it is one. */
  blamesUndelivered: boolean;
  /**
   * For a reply from a node that the judge plays: the index of the request that it answers, or −1. `sent` lists the
   * earlier messages in the opposite direction. The diagram starts the reply after its request arrives.
   */
  requestAmong: (reply: TraceMessage, sent: readonly TraceMessage[]) => number;

  /** Other lanes that share in the violation at event `broken`. The diagram rings them on the rule's line. */
  rivals: (trace: Trace, broken: number) => Rivals;
  /** The lane at fault for the violation at event `broken`, if the trace shows it. Older verdicts do not say. */
  atFault: (trace: Trace, broken: number) => number | undefined;
  /** Events to draw as squares, because they have an effect outside the system. */
  squares: (trace: Trace, broken: number | undefined) => Squares;
  /** Records that one lane holds over time, drawn as strokes on that lane. */
  records: (trace: Trace) => Records | null;
  /** The spans that deserve a bar, given the events that the verdict cites. */
  spans: (trace: Trace, cited: ReadonlySet<number>) => readonly Span[];
  /** Clients' requests, each drawn as a bar from its arrival to its end. */
  requests: (trace: Trace) => readonly OpenRequest[];

  /** Whether messages' labels are short enough to try between the lanes of a verdict's diagram. */
  hasShortMessages: boolean;
  /** Whether to label every message, rather than only those that led to the violation. */
  labelsEveryMessage: boolean;
  /**
   * Whether an event that did not lead to the violation gets a faint label. `isMeanwhile` says whether a message that
   * did lead to it had left the event's lane, and was still in flight.
   */
  explains: (event: TraceEvent, isMeanwhile: () => boolean) => boolean;
  /** Whether an event's label may cover lines as a last resort, because a bare dot would say that it did nothing. */
  labelsEveryEvent: boolean;
  /** Nouns that stay on one line with the number after them: "node 1". */
  numberedNouns: readonly string[];
  /** Whether an event's outcome needs a line of its own below the diagram. */
  hasLongOutcomes: boolean;
  /** Whether pointing at an event in the viewer marks its past, its future and the concurrent events. */
  showsCausality: boolean;
  legend: LegendWords;
}

/** The time for which a client waits. `from` and `event` are event indices. */
export interface OpenRequest {
  lane: number;
  from: number;
  /** Absent if it is still open when the trace ends. */
  end?: { event: number; how: 'answered' | 'cancelled' };
}

export interface Rivals {
  lanes: readonly number[];
  /** The label beside each ring, longest variant first. */
  labels: readonly string[];
}

/** Both sets hold event indices. */
export interface Squares {
  all: ReadonlySet<number>;
  /** The squares that conflict with the violation. */
  ringed: ReadonlySet<number>;
}

export interface Records {
  lane: number;
  /** In event order. */
  writes: readonly {
    event: number;
    key: string;
    /**
     * Null if the write deleted the key. Times are in the trace's unit. `expires` is Infinity for never, and null if it
     * is unknown. An expired record stays until `gone`.
     */
    record: { look: Exclude<LaneLook, 'plain'>; expires: number | null; gone?: number } | null;
  }[];
}

/** What the kata's own signs mean. The legend omits a sign that has no entry. */
export interface LegendWords {
  dashed?: string;
  thick?: string;
  /** A record that never expires, and one that has expired but is not gone. */
  endless?: string;
  expired?: string;
  restart?: string;
  square?: string;
  ringedSquare?: string;
  rival?: string;
  /** What a bar is: "lease". */
  span?: string;
  /** Replaces "refused" in a diagram that shows records. */
  refusedWithRecords?: string;
}
