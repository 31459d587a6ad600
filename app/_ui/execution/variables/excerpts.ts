/** Chooses the lines of a learner's source to show at an event. Line numbers count from 1. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { ActingLine } from '#contract/verdict/variables.ts';

export interface Excerpt {
  first: number;
  last: number;
}

/** The lines that acted in event `by`. */
export interface Acted {
  by: number;
  lines: readonly ActingLine[];
}

/** A service runs none of the learner's code, so at its events this gives the event that made the call. */
export function actedOf({ events }: Trace): (event: number) => Acted {
  const programs = new Set(events.flatMap(({ node, lines, variables }) => (lines || variables?.length ? [node] : [])));
  const senders = new Map(events.flatMap(({ sent = [] }, index) => sent.map(({ id }) => [id, index] as const)));
  return (event) => {
    const { node, message, lines = [] } = events[event]!;
    const by = message && !programs.has(node) ? senders.get(message.id) : undefined;
    if (by === undefined) return { by: event, lines };
    return { by, lines: events[by]!.lines?.filter(({ within }) => within === undefined) ?? [] };
  };
}

/** A function's head alone, and each call with the line before it. In the file's order. */
export function actingExcerpts(source: readonly string[], acted: readonly ActingLine[]): Excerpt[] {
  const wanted = acted
    .filter(({ line }) => line <= source.length)
    .map(({ line, within }): Excerpt => {
      if (within !== undefined) return { first: line, last: line };
      return { first: /\w/.test(source[line - 2] ?? '') ? line - 1 : line, last: statementEnd(source, line) };
    });
  return joined(wanted.toSorted((one, other) => one.first - other.first));
}

/** Joins neighbours that touch or overlap. */
function joined(excerpts: readonly Excerpt[]): Excerpt[] {
  const runs: Excerpt[] = [];
  for (const { first, last } of excerpts) {
    const run = runs.at(-1);
    if (run && first >= run.first && first <= run.last + 1) run.last = Math.max(run.last, last);
    else runs.push({ first, last });
  }
  return runs;
}

/** Only this much of a line is read, which bounds the work on a hostile source. */
const columnsMax = 300;

/** A string, or a comment. In `this.#next` the sign begins none. */
const notCode = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\*.*?\*\/|^\s*(?:\/\*|\* |\/\/).*|(?<![.\w])#.*/g;
/** In Python, `//` divides, so only a comment after the end of a statement counts. */
const lateComment = /(?<=[;{}]\s*)\/\/.*/;

/** A line without its comments and the contents of its strings. */
const codeOf = (line: string): string => line.slice(0, columnsMax).replace(notCode, '""').replace(lateComment, '');

/** The most lines to show after a statement's first. */
const continuedMost = 3;

/** A statement goes on while it has an open bracket, or ends in `=`. */
function statementEnd(source: readonly string[], first: number): number {
  let depth = 0;
  for (let line = first; ; line++) {
    const code = codeOf(source[line - 1]!);
    depth += code.split(/[([{]/).length - code.split(/[)\]}]/).length;
    const goesOn = depth > 0 || code.trimEnd().endsWith('=');
    if (!goesOn || line === source.length || line === first + continuedMost) return line;
  }
}
