/** The names of a trace's lanes, for each place in which they appear. */

export interface Names {
  /** What one lane is: "Node". */
  noun: string;
  /** At the head of a column and the beginning of a sentence: "Node 26", "Request A". */
  head(lane: number): string;
  /** Within a sentence: "node 26", "request A", "the store". */
  inText(lane: number): string;
  /** Without the noun: "26", "A", "Store". */
  short(lane: number): string;
  /** For a narrow column head: "N26", "A", "Store". */
  abbreviated(lane: number): string;
  /** The node's id, or the lane's index if the trace has no ids. */
  id(lane: number): number;
}
