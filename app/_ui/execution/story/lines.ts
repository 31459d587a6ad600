/** One line of the list and one row of the diagram: an event, or a folded run of events that changed nothing. */
export type Line =
  | { kind: 'event'; index: number }
  /** Events `first` to `last`, except those with their own line. `what` names them: "24 heartbeats". */
  | { kind: 'fold'; first: number; last: number; events: number; what: string };
