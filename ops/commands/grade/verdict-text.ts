/** A verdict as a person reads it in a terminal. */
import { costInWords } from '#content/words/cost.ts';
import { mishapWords } from '#content/words/mishap.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { counted } from '#contract/text/counted.ts';
import { type Change, changeWords } from '#contract/verdict/change.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { Replay } from '#contract/verdict/replay.ts';
import {
  headwayOf,
  sharesSentence,
  shownStages,
  stageLabel,
  stagesOf,
  stageWords,
} from '#contract/verdict/shown-outcome.ts';
import { isUnfinished, notStartedSentence } from '#contract/verdict/stages.ts';
import {
  type Remark,
  type StageResult,
  type Verdict,
  type Violation,
  violationsOf,
} from '#contract/verdict/verdict.ts';
import { budgetLines } from './budget-text.ts';
import { tableOf } from './counterexample-text.ts';
import { type Paint, painter, shown, shownTitle } from './paint.ts';
import { bonusLines, countOf, ruleLines } from './rules-text.ts';
import { violationLines } from './violation-text.ts';

interface TextOptions {
  colours: boolean;
  /** The judge played only this schedule, so a pass says little. */
  replay?: Pick<Replay, 'invariant'>;
  /** What the last edit fixed or broke. */
  changes?: readonly Change[];
  /** Whether to print every counterexample. */
  all?: boolean;
  /** Says how to see the counterexamples that are left out. */
  more?: string;
  /** A lesson's first line, which counts steps. It replaces the stages. */
  headway?: string;
}

/** The whole verdict, without a newline at its end. */
export function verdictText(verdict: Verdict, options: TextOptions): string {
  const { colours, replay, changes = [], more, headway } = options;
  const paint = painter(colours);
  const [heading, ...rest] = body(verdict, options, paint);
  const printed = printedViolations(verdict, options);
  return [
    ...(headway !== undefined && (verdict.kind !== 'failed' || isUnfinished(verdict)) ? [headway, ''] : []),
    heading,
    // A pass needs no list to say that every stage held, and one schedule says nothing about a stage.
    ...(verdict.kind === 'passed' || replay || headway ? [] : paragraph(stageLines(stagesOf(verdict), paint))),
    ...paragraph(changes.map((change) => changeLine(change, paint))),
    ...rest,
    ...printed.flatMap((violation) => violationLines(verdict, violation, paint)),
    ...paragraph([
      ...(isUnfinished(verdict) || (replay && verdict.kind === 'passed') ? [] : ruleLines(verdict, printed)),
      ...(more && printed.length < violationsOf(verdict).length ? [more] : []),
    ]),
    // A working folder that does not compile never reaches the judge.
    ...(verdict.kind === 'rejected' && verdict.suite === '' ? [] : ['', paint('dim', provenance(verdict))]),
  ].join('\n');
}

const paragraph = (lines: readonly string[]): string[] => (lines.length > 0 ? ['', ...lines] : []);

/** A failure shows one mistake, which in a replay is the replayed one if it remains. A pass shows its missed bonuses. */
function printedViolations(verdict: Verdict, { replay, all }: TextOptions): readonly Violation[] {
  const listed = violationsOf(verdict);
  const lead = listed.find(({ invariant, bonus }) => !bonus && invariant === replay?.invariant) ?? leadOf(verdict);
  if (!lead) return listed;
  return all ? [lead, ...listed.filter((violation) => violation !== lead)] : [lead];
}

/** Scripts may match this output, so it says that a stage "holds" where pages say that it passed. */
const changeLabels: Partial<Record<Change['kind'], string>> = {
  gained: 'Now holds',
  lost: 'No longer holds',
  uncovered: 'Held last time, in fewer schedules',
};
const outcomeLabels = { ...stageWords, held: 'held' };

function changeLine({ kind, what }: Change, paint: Paint): string {
  const { label, isGood } = changeWords[kind];
  return `${paint(isGood ? 'green' : 'red', changeLabels[kind] ?? label)}: ${shownTitle(what)}`;
}

const stageSigns = { held: '●', broken: '○', 'not-reached': '◌', started: '◌', 'not-started': '◌' };

function stageLines(stages: readonly StageResult[], paint: Paint): string[] {
  const width = Math.max(...stages.map((stage) => shownTitle(stageLabel(stage)).length));
  const shares = sharesSentence(stages);
  const lines = shownStages(stages).map((stage) => {
    const { outcome } = stage;
    const style = outcome === 'held' ? 'green' : outcome === 'broken' ? 'red' : 'dim';
    return `  ${paint(style, stageSigns[outcome])} ${shownTitle(stageLabel(stage)).padEnd(width)}  ${outcomeLabels[outcome]}`;
  });
  return shares ? [...lines, '', shares] : lines;
}

function failedHeading(verdict: Verdict, { replay, headway }: TextOptions, paint: Paint): string {
  if (headway !== undefined) return headway;
  if (replay) return `${paint('red', '○ Failed')}: this schedule breaks a rule.`;
  const stages = stagesOf(verdict);
  const held = stages.filter(({ outcome }) => outcome === 'held').length;
  if (headwayOf(verdict))
    return `${paint('yellow', '◐ Not passed yet')}: ${held} of ${stages.length} stages ${held === 1 ? 'holds' : 'hold'}.`;
  return `${paint('red', '○ Failed')}${stages.length > 1 ? ': no stage holds yet' : ''}.`;
}

/** The heading, then what explains it, apart from violations. */
function body(verdict: Verdict, options: TextOptions, paint: Paint): string[] {
  if (isUnfinished(verdict)) return [`◌ Unfinished: ${notStartedSentence(stagesOf(verdict))}`];
  switch (verdict.kind) {
    case 'passed': {
      if (options.replay)
        return [
          `${paint('green', '● Replayed')}: this schedule breaks no required rule. Leave out --replay for a full verdict.`,
          ...paragraph(budgetLines(verdict.budgets, paint)),
        ];
      const held = countOf(verdict, 'held') ?? verdict.invariants;
      const bonuses = bonusLines(verdict);
      const all = held > 1 && held === verdict.invariants ? 'all ' : '';
      const covers = verdict.part === undefined ? '' : ` This pass covers ${partOnly(verdict.part)}.`;
      return [
        `${paint('green', '● Passed')}: ${all}${counted(held, bonuses.length > 0 ? 'required rule' : 'rule')} held.${covers}`,
        ...(verdict.cost && !verdict.budgets ? [costInWords(verdict.cost)] : []),
        ...paragraph(budgetLines(verdict.budgets, paint)),
        ...paragraph(bonuses),
      ];
    }
    case 'failed':
      return [failedHeading(verdict, options, paint), ...remarkLines(verdict.remarks)];
    case 'crashed':
    case 'exhausted':
    case 'rejected': {
      const [label, rest] = mishapWords(verdict);
      const shrunk = verdict.kind === 'crashed' && verdict.counterexample;
      return [
        `${paint(verdict.kind === 'exhausted' ? 'yellow' : 'red', `○ ${label}`)}${rest}`,
        ...(verdict.kind === 'crashed' ? remarkLines(verdict.remarks) : []),
        ...(shrunk ? ['', ...tableOf(shrunk, paint)] : []),
      ];
    }
    case 'internal-error':
      if (verdict.kataError) {
        const { message, line } = verdict.kataError;
        const place = line ? ` at line ${line} of suite.ts` : '';
        return [`${paint('yellow', '○ The kata failed')}${place}, not your solution: ${shown(message)}`];
      }
      return [`${paint('yellow', '○ Internal error')}: the judge failed, not your solution. Reference: ${verdict.id}.`];
  }
}

const remarkLines = (remarks: readonly Remark[] = []): string[] =>
  remarks.flatMap(({ message, line }) => ['', `${shown(message)}${line ? ` See line ${line}.` : ''}`]);

function provenance(verdict: Verdict): string {
  const work = `${counted(verdict.schedules, 'schedule')}, ${counted(verdict.events, 'event')}, ${Math.round(verdict.elapsedMs)} ms`;
  const version = verdict.version === undefined ? '' : ` · version ${verdict.version}`;
  return `${work} · seed ${verdict.seed} · suite ${verdict.suite || 'unknown'}${version}`;
}
