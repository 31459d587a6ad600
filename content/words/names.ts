/** The names of a trace's lanes, for each place in which they appear. */

export interface Names {
  /** What one lane is: "Node". */
  noun: string;
  /** At the head of a column and the beginning of a sentence: "Node 26", "Request A". */
  head(lane: number): string;
  /** Within a sentence: "node 26", "request A", "the store". */
  inText(lane: number): string;
  /** Where the noun is clear: "26", "A", "Store". */
  short(lane: number): string;
  /** For a narrow column head: "N26", "A", "Store". */
  abbreviated(lane: number): string;
  /** What the nodes call the one at this index; the index itself where they have no other name. */
  id(lane: number): number;
}
