/** One line about a program that crashed, ran into a limit or was refused, for `grade` and for a kata's check. */
import type { z } from 'zod';
import { executionCpuMs } from '#contract/judge/execution-cpu.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { explainRecords } from '#contract/verdict/records.ts';
import { explainTooManyEvents } from '#contract/verdict/too-many-events.ts';
import type { crashedSchema, exhaustedSchema, rejectedSchema } from '#contract/verdict/verdict.ts';

/** Of a verdict or a run. */
type Mishap = z.infer<typeof crashedSchema | typeof exhaustedSchema | typeof rejectedSchema>;

/** The line's first words, which a terminal colours, and what follows them without a space. */
export function mishapWords(verdict: Mishap): [label: string, rest: string] {
  switch (verdict.kind) {
    case 'crashed':
      return ['Crashed', `${verdict.line ? ` at line ${verdict.line}` : ''}: ${printableLine(verdict.error)}`];
    case 'exhausted': {
      const { tooManyEvents, resource, limit } = verdict;
      if (tooManyEvents) return ['Stopped', `: too many events. ${explainTooManyEvents(tooManyEvents)}`];
      if (verdict.records) return ['Stopped', `: too much to record. ${explainRecords(limit)}`];
      return ['Stopped', `: ${exhaustion(resource, limit)}${resource === 'time' ? timeAdvice(verdict) : ''}`];
    }
    case 'rejected': {
      const { line, column, message } = verdict;
      const position = line ? ` at line ${line}${column ? `, column ${column}` : ''}` : '';
      return ['Not judged', `${position}: ${printableLine(message)}`];
    }
  }
}

const exhaustion = (resource: 'time' | 'memory' | 'output', limit: number): string =>
  ({
    time: `more than ${limit} ms of CPU time.`,
    memory: `more than ${limit} MiB of memory.`,
    output: `more than ${limit} KiB of output, messages and state.`,
  })[resource];

function timeAdvice({ limit, endless }: Extract<Mishap, { kind: 'exhausted' }>): string {
  // Only the limit for the whole verdict is higher.
  if (limit > executionCpuMs && !endless) return ' Together, the executions took too long. Do less work in each event.';
  if (!endless) return ' Check for an infinite loop.';
  const { name, line, schedule } = endless;
  return ` ${name ? `${printableLine(name)}()` : 'A function'}, which starts at line ${line}, never returned in schedule ${schedule}.`;
}
