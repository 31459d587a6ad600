/** What other people may see of a learner's execution: in class, on a public page or in an exported file. Pure. */
import type { Trace } from './trace.ts';

/** Drops the program's own variables, and the lines that acted. Their names and values would give its code away. */
export function traceForOthers({ values: _values, ...trace }: Trace): Trace {
  return { ...trace, events: trace.events.map(({ variables: _variables, lines: _lines, ...event }) => event) };
}
