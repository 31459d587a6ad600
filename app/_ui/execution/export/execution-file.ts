/**
 * One execution as a file that others can keep, send and read: what it proves, how to replay it, and its trace.
 * docs/reference/formats.md describes the format. Raise `version` if an existing reader would misread a new file.
 */
import type { Execution } from '#contract/verdict/execution.ts';
import { traceForOthers } from '#contract/verdict/for-others.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Cause, Counterexample } from '#contract/verdict/verdict.ts';

const format = 'quorum-dojo-execution';
const version = 1;

/**
 * A counterexample or a pass's sample, with everything that it needs outside its verdict. `{ kata, suite, ...violation,
 * ...violation.counterexample }` is one. A crash has its error as `message`, and a sample has only its trace.
 */
export interface ExportedExecution extends Partial<Omit<Counterexample, 'causes' | 'trace'>> {
  kata: string;
  /** Set if only this part of the kata was judged. */
  part?: string;
  /** Content hash of the hidden suite, as 12 hex digits. */
  suite: string;
  /** The broken rule. */
  invariant?: string;
  /** What happened, in a few words. */
  headline?: string;
  cause?: Cause;
  /** What happened, in a sentence. */
  message?: string;
  /** The line of the learner's source, from 1. */
  line?: number;
  causes: readonly number[];
  trace: Trace;
}

/** The file's text. Events and decisions have a line each, so that people can read it and tools can compare two. */
export function writeExecution(execution: ExportedExecution): string {
  const { kata, part, invariant, headline, message, line, cause, suite } = execution;
  const { seed, schedule, shrunkFrom, causes, cited, violatedAt, trace } = execution;
  return `${object(
    [
      ...Object.entries({ format, version, kata, part, invariant, headline, message, line, cause, suite, seed }).map(
        inOneLine,
      ),
      ['schedule', schedule && list(schedule, '  ')],
      ...Object.entries({ shrunkFrom, causes, cited, violatedAt }).map(inOneLine),
      ['trace', writeTrace(trace)],
    ],
    '',
  )}\n`;
}

function writeTrace(trace: Trace): string {
  const { nodes, ids, lanes, groups, clocks, scene, clients, cuts, spans, omitted, events } = trace;
  const fields = Object.entries({ nodes, ids, lanes, groups, clocks, scene, clients, cuts, omitted }).map(inOneLine);
  return object([...fields, ['spans', spans && list(spans, '    ')], ['events', list(events, '    ')]], '  ');
}

/** A field's name and its value as JSON; without a value, `object` leaves it out. */
type Field = [name: string, json: string | undefined];

const inOneLine = ([name, value]: [string, unknown]): Field => [name, JSON.stringify(value)];

function object(fields: readonly Field[], indent: string): string {
  const lines = fields.flatMap(([name, json]) => (json === undefined ? [] : [`${indent}  "${name}": ${json}`]));
  return `{\n${lines.join(',\n')}\n${indent}}`;
}

function list(items: readonly unknown[], indent: string): string {
  if (items.length === 0) return '[]';
  return `[\n${items.map((item) => `${indent}  ${JSON.stringify(item)}`).join(',\n')}\n${indent}]`;
}

/** The execution to export, in any format; null for a typical schedule, which proves nothing. Files get passed on. */
export function exportOf(
  execution: Execution,
  of: Pick<ExportedExecution, 'kata' | 'part' | 'suite'>,
): ExportedExecution | null {
  switch (execution.kind) {
    case 'violation': {
      const { counterexample, invariant, headline, message, line, cause } = execution.violation;
      return { ...of, ...forOthers(counterexample), invariant, headline, message, line, cause };
    }
    case 'crash':
      return { ...of, ...forOthers(execution.counterexample), message: execution.error, line: execution.line };
    case 'sample':
    case 'run':
      return null;
  }
}

const forOthers = (one: Counterexample): Counterexample => ({ ...one, trace: traceForOthers(one.trace) });
