/** Everything that stands after one event, ready to be shown as tables. */
export interface StateView {
  parts: readonly StatePart[];
  /** What the figures mean, where a reader might miss it: "Node 1 says that it voted for 2; its disk has no vote." */
  notes: readonly string[];
  flights: readonly Flight[];
  /** What the submission printed in this event; empty where it printed nothing. */
  console: string;
}

/** A small table: memory, disk, the judge's ledger, timers, money moved. */
export interface StatePart {
  title: string;
  /** Heads of the cells, such as "Node 0". Parts whose columns are equal share one head. */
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
  /** It contradicts another cell, as memory does that differs from the disk. */
  odd?: boolean;
  /** It is what breaks the rule. */
  broken?: boolean;
}

/** A message on its way after the event. */
export interface Flight {
  what: string;
  from: string;
  to: string;
  /** "since 173 ms", "now". */
  since: string;
}

/** A kata's own tables. Made once per trace, then fast for any event. */
export type PartsReader = (index: number) => Pick<StateView, 'parts' | 'notes'>;
