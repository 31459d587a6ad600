/** A verdict as a person reads it in a terminal. */
import { partOnly } from '#content/words/verdict-titles.ts';
import { counted } from '#contract/text/counted.ts';
import { isUnfinished, notStartedSentence } from '#contract/verdict/stages.ts';
import {
  harmFirst,
  rulesOf,
  type StageResult,
  type Verdict,
  type Violation,
  violationsOf,
} from '#contract/verdict/verdict.ts';
import { explainTooManyEvents } from '#contract/verdict/too-many-events.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import { markedSentence, tableOf } from './counterexample-text.ts';
import { type Paint, painter, shown } from './paint.ts';
import { bonusLines, countOf, ruleLines } from './rules-text.ts';

interface TextOptions {
  colours: boolean;
  /** The judge played one given schedule, so a pass says little. */
  replayed?: boolean;
}

/** The whole verdict, without a newline at its end. */
export function verdictText(verdict: Verdict, { colours, replayed = false }: TextOptions): string {
  const paint = painter(colours);
  const lines = replayed ? replayBody(verdict, paint) : wholeBody(verdict, paint);
  return [...lines, '', paint('dim', provenance(verdict))].join('\n');
}

function wholeBody(verdict: Verdict, paint: Paint): string[] {
  const stages = ('stages' in verdict && verdict.stages) || [];
  if (isUnfinished(verdict)) return [`◌ Unfinished: ${notStartedSentence(stages)}`, ...stageLines(stages, paint)];
  const [headline, ...rest] = body(verdict, paint);
  // A pass needs no list to say that every stage held.
  const staged = verdict.kind === 'passed' ? [] : stageLines(stages, paint);
  return [headline!, ...staged, ...rest, ...ruleLines(verdict)];
}

const stageSigns = { held: '●', broken: '○', 'not-reached': '◌', started: '◌', 'not-started': '◌' };

function stageLines(stages: readonly StageResult[], paint: Paint): string[] {
  const width = Math.max(...stages.map(({ title }) => title.length));
  const lines = stages.map(({ title, outcome }) => {
    const style = outcome === 'held' ? 'green' : outcome === 'broken' ? 'red' : 'dim';
    return `  ${paint(style, stageSigns[outcome])} ${title.padEnd(width)}  ${outcome.replace('-', ' ')}`;
  });
  return lines.length > 0 ? ['', ...lines] : [];
}

function replayBody(verdict: Verdict, paint: Paint): string[] {
  if (isUnfinished(verdict)) return wholeBody(verdict, paint);
  if (verdict.kind !== 'passed') return body(verdict, paint);
  return [
    `${paint('green', '● Replayed')}: this schedule breaks no required rule. Leave out --replay for a full verdict.`,
    ...violationsLines(verdict, paint),
  ];
}

function body(verdict: Verdict, paint: Paint): string[] {
  switch (verdict.kind) {
    case 'passed': {
      const held = countOf(verdict, 'held') ?? verdict.invariants;
      const bonuses = bonusLines(verdict);
      const all = held > 1 && held === verdict.invariants ? 'all ' : '';
      const covers = verdict.part === undefined ? '' : ` This pass covers ${partOnly(verdict.part)}.`;
      return [
        `${paint('green', '● Passed')}: ${all}${counted(held, bonuses.length > 0 ? 'required rule' : 'rule')} held.${covers}`,
        ...bonuses,
        ...violationsLines(verdict, paint),
      ];
    }
    case 'failed':
      return [
        `${paint('red', '○ Failed')}: ${counted(countOf(verdict, 'broken') ?? verdict.violations.filter(({ bonus }) => !bonus).length, 'rule')} broken.`,
        ...(verdict.remarks ?? []).flatMap(({ message, line }) => [
          '',
          `${shown(message)}${line ? ` See line ${line}.` : ''}`,
        ]),
        ...violationsLines(verdict, paint),
      ];
    case 'crashed':
      return [
        `${paint('red', '○ Crashed')}${verdict.line ? ` at line ${verdict.line}` : ''}: ${shown(verdict.error)}`,
        ...(verdict.counterexample ? ['', ...tableOf(verdict.counterexample, paint)] : []),
      ];
    case 'exhausted':
      if (verdict.tooManyEvents)
        return [`${paint('yellow', '○ Stopped')}: too many events. ${explainTooManyEvents(verdict.tooManyEvents)}`];
      return [
        `${paint('yellow', '○ Stopped')}: ${exhaustion(verdict.resource, verdict.limit)}${verdict.resource === 'time' ? timeAdvice(verdict) : ''}`,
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

function timeAdvice({ limit, endless }: Extract<Verdict, { kind: 'exhausted' }>): string {
  // Only the limit for the whole verdict is higher.
  if (limit > defaultLimits.cpuMs && !endless)
    return ' Together, the executions took too long. Do less work in each event.';
  if (!endless) return ' Check for an infinite loop.';
  const { name, line, schedule } = endless;
  return ` ${name ? `${shown(name)}()` : 'A function'}, which starts at line ${line}, never returned in schedule ${schedule}.`;
}

/** Opens with the harm. A verdict lists causes first, so the mistake starts at its first rule. */
function violationsLines(verdict: Verdict, paint: Paint): string[] {
  const listed = violationsOf(verdict);
  return harmFirst(listed).flatMap((violation, index) => [
    '',
    ...(index > 0 && violation === listed[0] ? ['Where the mistake starts:'] : []),
    ...violationLines(violation, rulesOf(verdict)?.find(({ id }) => id === violation.invariant)?.title, paint),
  ]);
}

function violationLines(violation: Violation, title: string | undefined, paint: Paint): string[] {
  const { invariant, bonus, message, line, within, counterexample } = violation;
  const id = `${invariant}${bonus ? ', bonus' : ''}`;
  const name = title === undefined ? paint('bold', id) : `${paint('bold', title)} (${id})`;
  const place = (within ? ` in \`${shown(within)}\`` : '') + (line ? ` at line ${line}` : '');
  // A static rule has no schedule, and so no events to show.
  const table = counterexample.schedule.length === 0 ? [] : ['', ...tableOf(counterexample, paint)];
  return [name + place, `  ${markedSentence(message, counterexample)}`, ...table];
}

function provenance(verdict: Verdict): string {
  const work = `${counted(verdict.schedules, 'schedule')}, ${counted(verdict.events, 'event')}, ${Math.round(verdict.elapsedMs)} ms`;
  return `${work} · seed ${verdict.seed} · suite ${verdict.suite || 'unknown'}`;
}
