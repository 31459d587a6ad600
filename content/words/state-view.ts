/** The state after one event, ready to show as tables. */
export interface StateView {
  parts: readonly StatePart[];
  /** Points that a reader might miss: "Node 1 says that it voted for 2; its disk has no vote." */
  notes: readonly string[];
  flights: readonly Flight[];
  /** What the submission printed in this event; empty if it printed nothing. */
  console: string;
}

/** A small table: memory, disk, the judge's ledger, timers, money moved. */
export interface StatePart {
  title: string;
  /** Column heads, such as "Node 0". Parts with equal columns share one head. */
  columns: readonly string[];
  rows: readonly StateRow[];
}

export interface StateRow {
  name: string;
  cells: readonly StateCell[];
}

export interface StateCell {
  text: string;
  /** This event changed it. */
  changed?: boolean;
  /** It contradicts another cell, as when memory differs from the disk. */
  odd?: boolean;
  /** It breaks the rule. */
  broken?: boolean;
}

/** A message in flight after the event. */
export interface Flight {
  what: string;
  from: string;
  to: string;
  /** "since 173 ms", "now". */
  since: string;
}

/** A kata's own tables. Made once per trace, then fast for any event. */
export type PartsReader = (index: number) => Pick<StateView, 'parts' | 'notes'>;
