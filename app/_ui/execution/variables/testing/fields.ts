/** Writes traces whose events have own fields. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';

export const map = (entries: Record<string, OwnValue>) => ({ kind: 'map' as const, entries: Object.entries(entries) });

const keyless = (values: OwnValue[]) => values.map((value): [string, OwnValue] => ['', value]);
export const list = (...values: OwnValue[]): OwnValue => ({ kind: 'list', entries: keyless(values) });
export const set = (...values: OwnValue[]): OwnValue => ({ kind: 'set', entries: keyless(values) });

/** Each event is a message to node 0 unless it says otherwise. */
export function traceWith(...told: (Partial<TraceEvent> & { fields?: Record<string, OwnValue> })[]): Trace {
  const texts: string[] = [];
  const indexOf = (text: string): number => (texts.includes(text) ? texts.indexOf(text) : texts.push(text) - 1);
  const events = told.map(({ fields, ...event }, at): TraceEvent => ({
    at,
    node: 0,
    kind: 'receive',
    state: {},
    ...event,
    ...(fields && { variables: Object.entries(fields).map(([name, value]) => [name, indexOf(JSON.stringify(value))]) }),
  }));
  return { nodes: 2, events, values: texts.map((text) => JSON.parse(text) as OwnValue) };
}
