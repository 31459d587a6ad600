/** A trace's variables and lines on their way out of the sandbox. */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { LocatedLine } from '#contract/judge/judge-session.ts';
import { printable } from '#contract/text/sanitise.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { ActingLine, OwnValue } from '#contract/verdict/variables.ts';
import type { SourcePositions } from './engine.ts';

/** A reader has cut each text already, but quoting may have made six units of one. */
const harmless = (text: string): string => printable(text, 8 * fieldLimits.textUnitsMax);

/** Gives the trace the learner's own lines, and makes the texts of its variables safe to show. */
export function withOwnVariables(trace: Trace, positions: SourcePositions): Trace {
  const known = new Map<string, ActingLine | undefined>();
  const ownLinesOf = (lines: readonly LocatedLine[]): ActingLine[] => {
    const own = lines.flatMap((located) => {
      const key = `${located.line} ${located.column} ${located.within}`;
      if (!known.has(key)) known.set(key, ownLineOf(located, positions));
      return known.get(key) ?? [];
    });
    return [...new Map(own.map((acting) => [`${acting.line} ${acting.within}`, acting])).values()];
  };
  const events = trace.events.map(({ variables, lines: located = [], ...event }) => {
    const lines = ownLinesOf(located);
    return {
      ...event,
      ...(variables && { variables: variables.map(([name, index]): [string, number] => [harmless(name), index]) }),
      ...(lines.length > 0 && { lines }),
    };
  });
  return { ...trace, events, ...(trace.values && { values: trace.values.map(harmlessValue) }) };
}

function ownLineOf({ line, column = 1, within }: LocatedLine, positions: SourcePositions): ActingLine | undefined {
  const own = within === undefined ? positions.original(line, column)?.line : startOf(within, line, column, positions);
  if (own === undefined) return undefined;
  if (within === undefined) return { line: own };
  // Only the server could find a name for a function that has none, and a browser's run must agree with it.
  return { line: own, within: harmless((within && positions.nameOf(within, line, column)) ?? '') };
}

/** A facade knows a function's name, but not always its position. */
function startOf(name: string, line: number, column: number, positions: SourcePositions): number | undefined {
  if (positions.startOf) return positions.startOf(name, line);
  return positions.definitionOf
    ? (positions.definitionOf(name) ?? positions.classLineOf?.(name))
    : positions.original(line, column)?.line;
}

function harmlessValue(value: OwnValue): OwnValue {
  if (typeof value === 'string') return harmless(value);
  if ('unreadable' in value) return value;
  return {
    ...value,
    ...(value.name !== undefined && { name: harmless(value.name) }),
    entries: value.entries.map(([key, inner]) => [harmless(key), harmlessValue(inner)]),
  };
}

/**
 * A reply without any variables and lines, for one that they would push over the limit on output. The copy counts
 * against the submission's memory, so it shares the events' states and messages, which may be huge.
 */
export function withoutVariables<Reply>(reply: Reply): Reply {
  if (typeof reply !== 'object' || reply === null) return reply;
  if (Array.isArray(reply)) return reply.map(withoutVariables) as Reply;
  if (isTrace(reply)) return bareTrace(reply) as Reply;
  return Object.fromEntries(Object.entries(reply).map(([key, value]) => [key, withoutVariables(value)])) as Reply;
}

const isTrace = (part: object): part is Trace => 'nodes' in part && 'events' in part && Array.isArray(part.events);

const bareTrace = ({ values: _values, ...trace }: Trace): Trace => ({
  ...trace,
  events: trace.events.map(({ variables: _variables, lines: _lines, ...event }) => event),
});
