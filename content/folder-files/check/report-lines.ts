/** A check's findings in words, for the command and for the site. Pure. */
import type { ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { earnsShare, isUnfinished, notStartedSentence } from '#contract/verdict/stages.ts';
import type { KataFailure, Verdict } from '#contract/verdict/verdict.ts';
import { figureRange } from '../../words/cost.ts';
import { mishapWords } from '../../words/mishap.ts';
import { budgetSentences, loneSolutionNotes } from './budget-lines.ts';
import {
  brokenRules,
  catchesNoMutant,
  earnsStage,
  enoughHits,
  type Finding,
  kills,
  programsOf,
  type Report,
  type Role,
  weakSpotIn,
} from './check-kata.ts';
import { missingTargets, toldSentences } from './mistake-lines.ts';
import { usageNotes, usageSentence } from './usage-lines.ts';

const homes: Record<Role, string> = {
  solution: 'solutions/',
  starter: 'generated/',
  'own starter': '',
  mutant: 'generated/mutants/',
  cheat: 'cheats/',
};

/** If something went wrong, it also says what, and how to see it again. */
export function findingLine(finding: Finding): ReportLine {
  const { role, program, wrong, part } = finding;
  const name = programName(finding);
  const file = `${homes[role]}${program.file}`;
  const verdict = wrong.at(-1);
  if (!verdict && role === 'mutant') return mutantLine(name, file, finding);
  if (!verdict && role === 'cheat') return cheatLine(name, file, finding);
  if (!verdict) return { mark: 'good', text: `${name} ${success(finding)}`, details: successDetails(finding) };
  const [text, ...details] =
    verdict.kind === 'internal-error' ? errorLines(name, verdict) : failureLines(name, finding, verdict);
  const repeat = { file, seed: verdict.seed, ...(part && { part }) };
  return { mark: finding.isExcused ? 'note' : 'bad', text: text!, details, repeat };
}

function programName({ role, program }: Finding): string {
  if (role === 'starter') return `The ${program.name ?? 'starter'}`;
  return role === 'own starter' ? `Your ${program.file}` : `The ${role} ${printableLine(program.name ?? program.file)}`;
}

/** A cheat that only crashes or exceeds a limit may pass once it is written with more care. */
function cheatLine(name: string, file: string, { verdicts }: Finding): ReportLine {
  const unstopped = verdicts.find(({ kind }) => kind !== 'failed');
  const shown = unstopped ?? verdicts[0]!;
  const shares = verdicts.map((verdict) => stagesOf(verdict).filter(earnsShare).length);
  const stages = stagesOf(shown).length;
  const earns =
    Math.max(...shares) === 0
      ? 'no stage'
      : `${figureRange(Math.min(...shares), Math.max(...shares))} of ${stages} stages`;
  const rules = withAnd([...new Set(verdicts.flatMap(brokenRules))]);
  const fate = unstopped
    ? `fails, but not by a rule with seed ${unstopped.seed}`
    : `breaks ${rules} with ${counted(verdicts.length, 'seed')}`;
  return {
    mark: unstopped ? 'note' : 'good',
    text: `${name} ${fate}. It earns ${earns}.`,
    details: [whatHappened(shown)],
    repeat: { file, seed: shown.seed },
  };
}

const killedByAdvice = 'If its bug should do that, correct or remove its `killedBy`.';

function mutantLine(name: string, file: string, finding: Finding): ReportLine {
  const { program, verdicts, hitsPerVerdict } = finding;
  const survived = verdicts.findLast(({ kind }) => kind === 'passed');
  const repeat = survived && { repeat: { file, seed: survived.seed } };
  if (verdicts.every(({ kind }) => kind === 'passed')) {
    const text = `${name} passes with ${counted(verdicts.length, 'seed')}: the search misses its bug, or its edit is harmless.`;
    return { mark: 'note', text, details: [], ...repeat };
  }
  const killed = verdicts.filter((verdict) => kills(verdict, program));
  const others = verdicts.filter((verdict) => verdict.kind !== 'passed' && !kills(verdict, program));
  const hits = hitsPerVerdict === undefined ? '' : ` It is hit ${timesHit(hitsPerVerdict)} per verdict.`;
  const weakSpot = weakSpotIn(finding);
  const warnings = {
    missed: 'The search sometimes misses this bug.',
    rare: 'That is rare, so the search may miss this bug with other seeds.',
  };
  return {
    mark: weakSpot ? 'note' : 'good',
    text: `${name} ${deaths(program, killed.length, verdicts.length)}.${verdicts.every(failsInScene) ? ' A scene catches it.' : hits}`,
    details: [
      ...others.slice(-1).map(otherDeath),
      ...(killed.length === 0 ? [killedByAdvice] : []),
      ...(weakSpot ? [warnings[weakSpot.kind]] : []),
      ...toldSentences(verdicts),
    ],
    ...repeat,
  };
}

function timesHit(hits: number): string {
  if (hits >= enoughHits) return `${enoughHits} or more times`;
  // Rounding up could show a rare bug as if it were none.
  const rounded = hits < 10 ? Math.max(0.1, Math.floor(10 * hits) / 10) : Math.round(hits);
  return rounded === 1 ? 'about once' : `about ${rounded} times`;
}

function deaths({ killedBy }: Finding['program'], count: number, seeds: number): string {
  const verb = killedBy ? `breaks ${killedBy}` : 'dies';
  if (count === seeds) return `${verb} with ${counted(seeds, 'seed')}`;
  if (count > 0) return `${verb} with only ${count} of ${seeds} seeds`;
  return `${verb} with ${seeds === 1 ? 'no seed' : `none of ${seeds} seeds`}`;
}

const failsInScene = (verdict: Verdict): boolean =>
  verdict.kind === 'failed' && verdict.violations.some(({ counterexample }) => counterexample.trace.scene);

const otherDeath = (verdict: Verdict): string =>
  `With seed ${verdict.seed}, it ${verdict.kind === 'crashed' ? 'crashes' : `breaks ${brokenRules(verdict).join(' and ')}`} instead. ${whatHappened(verdict)}`;

function success({ role, verdicts }: Finding): string {
  const [first] = verdicts;
  const seeds = counted(verdicts.length, 'seed');
  if (role === 'starter') return 'earns no stage.';
  if (role === 'own starter') return `earns no stage with ${seeds}.`;
  const cost = first?.kind === 'passed' && first.cost;
  const price = cost ? ` It sends ${+cost.messagesPerOperation.toFixed(1)} messages per operation.` : '';
  return `passes with ${seeds}.${price}`;
}

function successDetails({ role, verdicts, usage }: Finding): string[] {
  if (role === 'own starter') return [whatHappened(verdicts[0]!)];
  return [...budgetSentences(verdicts), ...(usage ? [usageSentence(usage)] : [])];
}

function errorLines(name: string, { kataError, id }: Extract<Verdict, { kind: 'internal-error' }>): string[] {
  if (!kataError) return [`${name} has no verdict, because the judge failed. Reference: ${id}.`];
  return [suiteFailure(kataError)];
}

export const suiteFailure = ({ line, message }: KataFailure): string =>
  `suite.ts fails${line ? ` at line ${line}` : ''}: ${printableLine(message)}`;

function failureLines(name: string, { role, program, verdicts, part }: Finding, verdict: Verdict): string[] {
  if (part) {
    const step = stagesOf(verdict).find(({ outcome }) => outcome === 'broken')?.id;
    return [
      `${name} does not pass the check of ${step ? `step ${step}` : 'a step'} in steps.md.`,
      whatHappened(verdict),
    ];
  }
  if (role === 'solution') return [`${name} does not pass with seed ${verdict.seed}.`, whatHappened(verdict)];
  if (role === 'own starter' && verdict.kind === 'rejected')
    return [`${name} does not compile.`, whatHappened(verdict)];
  if (verdict.kind === 'rejected' || verdict.kind === 'exhausted')
    return [`${name} cannot be judged.`, whatHappened(verdict)];
  if (role === 'cheat')
    return [`${name} passes with seed ${verdict.seed}.`, 'Add a rule, a scene or a budget that stops it.'];
  if (role === 'own starter')
    return [
      `${name} ${verdict.kind === 'passed' ? 'passes' : 'earns a stage'} with seed ${verdict.seed}, so learners would get points for no work.`,
      'Leave out more of it, or plant a bug that shows without any fault.',
    ];
  if (role === 'starter' && verdict.kind !== 'passed' && !earnsStage(verdict))
    return [
      `${name} passes step 1, although it does nothing.`,
      'In steps.md, give that step a rule that demands progress, and requests that need some.',
    ];
  if (role === 'starter')
    return [
      `${name} ${verdict.kind === 'passed' ? 'passes' : 'earns a stage'}, although it does nothing.`,
      'Add an `eventually` rule that demands progress, such as `answered`.',
    ];
  return [`${name} ${deaths(program, 0, verdicts.length)}.`, otherDeath(verdict), killedByAdvice];
}

/** The broken rule's sentence, or else what ended the program. */
function whatHappened(verdict: Verdict): string {
  const lead = leadOf(verdict);
  if (lead) return `${lead.invariant}${lead.line ? `, at line ${lead.line}` : ''}: ${printableLine(lead.message)}`;
  if (isUnfinished(verdict)) return `Unfinished: ${notStartedSentence(stagesOf(verdict))}`;
  const isMishap = verdict.kind === 'crashed' || verdict.kind === 'exhausted' || verdict.kind === 'rejected';
  return isMishap ? mishapWords(verdict).join('') : 'Failed.';
}

export const noteLine = (text: string): ReportLine => ({ mark: 'note', text, details: [] });

/** What follows the findings. */
export const closingNotes = ({ kata, findings, unbrokenRules }: Report): ReportLine[] => [
  ...unjudgedNotes(programsOf(kata).length - findings.length),
  ...searchNotes(kata, findings),
  ...unbrokenRules.map((rule) => noteLine(`Nothing has broken the rule ${rule}. Add a mutant that does.`)),
  ...missingTargets({ kata, findings }).map(noteLine),
  ...loneSolutionNotes(kata.description, findings),
  ...usageNotes(findings),
  ...slownessNotes(findings),
  ...lateFailureNotes(findings),
];

const unjudgedNotes = (count: number): ReportLine[] =>
  count > 0 ? [noteLine(`The check ended there, and left out ${counted(count, 'more program')}.`)] : [];

function searchNotes({ warnsOnly }: Report['kata'], findings: readonly Finding[]): ReportLine[] {
  if (catchesNoMutant(findings)) {
    const advice = 'Add a mutant with a plain bug. If that passes too, the suite needs another fault, request or rule.';
    const mark = warnsOnly?.includes('mutants') ? 'note' : 'bad';
    return [{ mark, text: 'The suite catches none of its mutants.', details: [advice] }];
  }
  const count = findings.filter(weakSpotIn).length;
  if (count === 0) return [];
  const text = `The search may miss the ${count === 1 ? 'bug' : 'bugs'} of ${counted(count, 'mutant')}, so a learner with such a bug may pass.`;
  const advice = [
    'Keep such a mutant, as a record of what the search can miss. To see whether its edit does any harm, run `grade` on it with `--schedules 100000`.',
    'If you know how the bug shows, write that as a scene. The search also sees more if nodes report their decisions through an output, such as `commit`, and a rule checks those.',
  ];
  return [{ ...noteLine(text), details: advice }];
}

/** The machine that judges learners may be twice as slow as the one that checks. */
const warningShare = 0.5;

/** Only the solutions count, because the suite gets more time once a program has failed. */
function slownessNotes(findings: readonly Finding[]): ReportLine[] {
  const reports = findings.flatMap(({ role, wrong, suiteReports }) =>
    role === 'solution' && wrong.length === 0 ? suiteReports : [],
  );
  const share = Math.max(0, ...reports.map((report) => report.share));
  if (share < warningShare) return [];
  const text = `The suite is slow: it used ${Math.min(100, Math.round(100 * share))}% of its allowance of CPU time.`;
  const advice = 'On a slower machine it may run out, and learners would get no verdict. Make its rules faster.';
  return [{ ...noteLine(text), details: [advice] }];
}

function lateFailureNotes(findings: readonly Finding[]): ReportLine[] {
  const failure = findings.flatMap(({ suiteReports }) => suiteReports).find((report) => report.failure)?.failure;
  if (!failure) return [];
  const advice =
    'The program had already failed, so its verdict stands. Mend the suite, or it may fail on a learner’s right program.';
  return [{ ...noteLine(suiteFailure(failure)), details: [advice] }];
}

export const uncheckedLine = (files: readonly string[], why: string): ReportLine =>
  noteLine(`Not checked: ${printableLine(files.join(', '))}. ${why}`);
