/** The replicas' logs at one moment, as data that a page draws without knowing the kata. Indexes start at 1. */

export interface Logs {
  rows: readonly LogRow[];
  /** Keeps room for this many entries, so that nothing moves while the logs grow. */
  room?: number;
  /** A committed entry that is lost. Each box that still holds it is marked. */
  lost?: LogEntry & { index: number };
}

export interface LogRow {
  /** "Node 0". */
  name: string;
  /** A few words: "leader, term 2", "down, its disk". */
  status: string;
  /** For a node that is down, those on its disk. */
  entries: readonly LogEntry[];
  /** Null if the node is not running. It may lie beyond the log. */
  commitIndex: number | null;
  leads?: boolean;
  /** Whether the latest event was this node's. */
  acted?: boolean;
  /** How many entries, from the first, are on disk. Default: all. */
  saved?: number;
}

export interface LogEntry {
  term: number;
  /** As the program wrote it. The page sanitises and clips it. */
  command: string;
}
