/** Turns what an inspector saw into a trace's `variables`, `values` and `lines`. */
import type { LocatedLine, Program } from '#contract/judge/judge-session.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import type { Glimpse } from '#grader/sim/inspector.ts';

/** How much of a trace gets variables and lines. */
export interface Extent {
  /** Its last events. */
  eventsMax: number;
  /** UTF-16 units of JSON that they may add. */
  unitsMax: number;
}

export const extents = {
  /** For the execution that a verdict or a run opens with. */
  full: { eventsMax: 400, unitsMax: 96_000 },
  /** For a verdict's further counterexamples, which get their turn once the first mistake is mended. */
  brief: { eventsMax: 12, unitsMax: 8_000 },
} satisfies Record<string, Extent>;

type Additions = Pick<TraceEvent, 'variables' | 'lines'>;

const large: OwnValue = { unreadable: 'large' };

/**
 * `glimpses` are by event. The last events matter most, so it works backwards: as room runs out, long values become
 * `large`, and then the earlier events get nothing. Positions are those of the generated module.
 */
export function withVariables(
  trace: Trace,
  glimpses: readonly (Glimpse | undefined)[],
  program: Pick<Program, 'locate' | 'locateCall'>,
  { eventsMax, unitsMax }: Extent,
): Trace {
  const values: OwnValue[] = [];
  const indices = new Map<string, number>();
  let left = unitsMax;
  const indexOf = (value: OwnValue): number => {
    const text = JSON.stringify(value);
    const known = indices.get(text);
    if (known !== undefined) return known;
    if (value !== large && text.length > left / 2) return indexOf(large);
    left -= text.length;
    indices.set(text, values.length);
    return values.push(value) - 1;
  };
  const linesOf = lineFinder(program);

  const events = [...trace.events];
  const first = Math.max(0, events.length - eventsMax);
  const hasFields = glimpses.some((glimpse) => glimpse?.fields);
  for (let index = events.length - 1; index >= first && left > 0; index--) {
    const event = events[index]!;
    const fields = event.kind === 'crash' && hasFields ? [] : glimpses[index]?.fields;
    const lines = linesOf(glimpses[index]?.acts ?? []);
    const added: Additions = {
      ...(fields && { variables: fields.map(([name, value]) => [name, indexOf(value)]) }),
      ...(lines.length > 0 && { lines }),
    };
    left -= JSON.stringify(added).length;
    events[index] = { ...event, ...added };
  }
  return { ...trace, events, ...(values.length > 0 && { values }) };
}

/** Most events run the same few handlers, and finding one means searching the module's text. */
function lineFinder({
  locate,
  locateCall = locate,
}: Pick<Program, 'locate' | 'locateCall'>): (acts: readonly unknown[]) => LocatedLine[] {
  const handlers = new Map<unknown, LocatedLine | undefined>();
  const placeOf = (act: unknown): LocatedLine | undefined => {
    if (typeof act !== 'function') return locateCall(act);
    if (!handlers.has(act)) handlers.set(act, locate(act));
    // Behind a facade, a nameless callback is known only by the line that set it, which did not act now.
    return handlers.get(act)?.within === undefined ? undefined : handlers.get(act);
  };
  return (acts) => {
    const places = acts.flatMap((act) => placeOf(act) ?? []);
    return [...new Map(places.map((place) => [`${place.line} ${place.column} ${place.within}`, place])).values()];
  };
}
