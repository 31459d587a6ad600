/** A verdict as a person reads it in a terminal. */
import { styleText } from 'node:util';
import { counted } from '../../contract/text/counted.ts';
import type { Trace, TraceEvent } from '../../contract/trace.ts';
import type { Counterexample, Verdict, Violation } from '../../contract/verdict.ts';
import { printable } from '../../contract/text/sanitise.ts';
import { bonusLines, countOf, ruleLines } from './rules-text.ts';

interface TextOptions {
  colours: boolean;
  /** The judge played one given schedule, so a pass says little. */
  replayed?: boolean;
}
type Style = 'bold' | 'dim' | 'green' | 'red' | 'yellow';
type Paint = (style: Style, text: string) => string;

/** Longer tables show only the rows around the violation. */
const rowsMax = 30;

/** The whole verdict, without a newline at its end. */
export function verdictText(verdict: Verdict, { colours, replayed = false }: TextOptions): string {
  const paint: Paint = (style, text) => (colours ? styleText(style, text, { validateStream: false }) : text);
  const lines = replayed ? replayBody(verdict, paint) : [...body(verdict, paint), ...ruleLines(verdict)];
  return [...lines, '', paint('dim', provenance(verdict))].join('\n');
}

function replayBody(verdict: Verdict, paint: Paint): string[] {
  if (verdict.kind !== 'passed') return body(verdict, paint);
  return [
    `${paint('green', '● Replayed')}: this schedule breaks no required rule. Leave out --replay for a full verdict.`,
    ...verdict.bonusViolations.flatMap((violation) => ['', ...violationLines(violation, paint)]),
  ];
}

function body(verdict: Verdict, paint: Paint): string[] {
  switch (verdict.kind) {
    case 'passed': {
      const held = countOf(verdict, 'held') ?? verdict.invariants;
      const bonuses = bonusLines(verdict);
      const all = held > 1 && held === verdict.invariants ? 'all ' : '';
      return [
        `${paint('green', '● Passed')}: ${all}${counted(held, bonuses.length > 0 ? 'required rule' : 'rule')} held.`,
        ...bonuses,
        ...verdict.bonusViolations.flatMap((violation) => ['', ...violationLines(violation, paint)]),
      ];
    }
    case 'failed':
      return [
        `${paint('red', '○ Failed')}: ${counted(countOf(verdict, 'broken') ?? verdict.violations.filter(({ bonus }) => !bonus).length, 'rule')} broken.`,
        ...(verdict.remarks ?? []).flatMap(({ message, line }) => [
          '',
          `${shown(message)}${line ? ` See line ${line}.` : ''}`,
        ]),
        ...verdict.violations.flatMap((violation) => ['', ...violationLines(violation, paint)]),
      ];
    case 'crashed':
      return [
        `${paint('red', '○ Crashed')}${verdict.line ? ` at line ${verdict.line}` : ''}: ${shown(verdict.error)}`,
        ...(verdict.counterexample ? ['', ...tableOf(verdict.counterexample, paint)] : []),
      ];
    case 'exhausted':
      return [
        `${paint('yellow', '○ Stopped')}: ${exhaustion(verdict.resource, verdict.limit)}${verdict.resource === 'time' ? endlessText(verdict.endless) : ''}`,
      ];
    case 'rejected': {
      const position = verdict.line
        ? ` at line ${verdict.line}${verdict.column ? `, column ${verdict.column}` : ''}`
        : '';
      return [`${paint('red', '○ Not judged')}${position}: ${shown(verdict.message)}`];
    }
    case 'internal-error':
      return [`${paint('yellow', '○ Internal error')}: the judge failed, not your solution. Reference: ${verdict.id}.`];
  }
}

const exhaustion = (resource: 'time' | 'memory' | 'output', limit: number): string =>
  ({
    time: `more than ${limit} ms of CPU time.`,
    memory: `more than ${limit} MiB of memory.`,
    output: `more than ${limit} KiB of output, messages and state.`,
  })[resource];

function endlessText(endless: Extract<Verdict, { kind: 'exhausted' }>['endless']): string {
  if (!endless) return ' Check for an infinite loop.';
  const { name, line, schedule } = endless;
  return ` ${name ? `${shown(name)}()` : 'A function'}, which starts at line ${line}, never returned in schedule ${schedule}.`;
}

function violationLines(violation: Violation, paint: Paint): string[] {
  const name = `${violation.invariant}${violation.bonus ? ' (bonus)' : ''}`;
  const place = violation.line ? ` at line ${violation.line}` : '';
  return [
    paint('bold', name) + place,
    `  ${shown(violation.message)}`,
    '',
    ...tableOf(violation.counterexample, paint),
  ];
}

/** The counterexample's events. Those that the message cites carry their number in it. */
function tableOf({ trace, causes, violatedAt }: Counterexample, paint: Paint): string[] {
  const from = Math.max(0, Math.min(violatedAt - rowsMax + 5, trace.events.length - rowsMax));
  const rows = trace.events.slice(from, from + rowsMax).map((event, index) => row(event, from + index, causes));
  const header = ['', 'at', 'node', 'event', 'state'];
  const widths = header.map((title, column) => Math.max(title.length, ...rows.map((cells) => cells[column]!.length)));
  const line = (cells: readonly string[]): string =>
    `  ${cells
      .map((cell, column) => (column === 1 ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!)))
      .join('  ')
      .trimEnd()}`;
  return [
    paint('dim', line(header)),
    ...rows.map((cells, index) => (from + index === violatedAt ? paint('red', line(cells)) : line(cells))),
    ...(trace.events.length > rows.length
      ? [paint('dim', `  ${trace.events.length - rows.length} more events are not shown.`)]
      : []),
  ];
}

function row(event: Trace['events'][number], index: number, causes: readonly number[]): string[] {
  const cited = causes.indexOf(index);
  const facts = [
    ...Object.entries(event.state),
    ...Object.entries(event.ledger ?? {}).map(([key, value]) => [`judge's ${key}`, value] as const),
  ];
  const state = facts.map(([key, value]) => `${key} ${JSON.stringify(value)}`).join(', ');
  return [
    cited < 0 ? '' : String(cited + 1),
    String(event.at),
    String(event.node),
    eventText(event),
    cut(shown(state), 120),
  ];
}

function eventText({ kind, message }: TraceEvent): string {
  if (!message) return kind;
  const name = message.type ? shown(message.type) : `m${message.id}`;
  return kind === 'send' ? `send ${name} to ${message.to}` : `${kind} ${name} from ${message.from}`;
}

function provenance(verdict: Verdict): string {
  const work = `${counted(verdict.schedules, 'schedule')}, ${counted(verdict.events, 'event')}, ${Math.round(verdict.elapsedMs)} ms`;
  return `${work} · seed ${verdict.seed} · suite ${verdict.suite || 'unknown'}`;
}

const cut = (text: string, units: number): string => (text.length > units ? `${text.slice(0, units - 1)}…` : text);

/** What a learner wrote must not drive the terminal. */
const shown = (text: string): string => printable(text, 2_000).replaceAll('\n', ' ');
