/** A trace as a table, in data that the verdict draws without knowing the kata. */

export interface TraceTable {
  /**
   * `plain` keeps each row on one line. `stacked` fits a narrow pane, and gives cells a second line. `wrapping` lets
   * the third and later columns wrap.
   */
  layout: 'plain' | 'stacked' | 'wrapping';
  /** The first column heads its row. */
  columns: readonly TableColumn[];
  /** `event` is an index into the trace. Each row has one cell per column. */
  rows: readonly { event: number; cells: readonly TableCell[] }[];
}

export interface TableColumn {
  /** May contain a line break. */
  head: string;
  /** Whether only screen readers get the head. */
  headHidden?: boolean;
  /**
   * Default: `text`. `value` and `code` are monospaced and never translated; `number` and `value` align right. `phrase`
   * never wraps, and `fill` takes the spare width. The verdict fills in a `relation` column itself.
   */
  kind?: 'text' | 'number' | 'value' | 'code' | 'phrase' | 'fill' | 'relation';
  /** Whether the column shows an event's number in the violation's sentence. */
  cites?: boolean;
}

export interface TableCell {
  text: string;
  /** Follows the text in a quieter colour: "ms". */
  unit?: string;
  /** A second, quieter line. */
  below?: string;
  /** Shown in the accent colour. */
  strong?: boolean;
  /** A value that contradicts `text`, which is then underlined. */
  versus?: {
    /** `expected` follows the text in the colour of a violation. `stored` is a quiet second line. */
    kind: 'expected' | 'stored';
    /** What a screen reader says before the value: ", the judge expected ". */
    spoken: string;
    text: string;
  };
}
