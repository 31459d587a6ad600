/** A check's findings in words, for the command and for the site. Pure. */
import type { ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished, notStartedSentence } from '#contract/verdict/stages.ts';
import type { KataFailure, Verdict } from '#contract/verdict/verdict.ts';
import { mishapWords } from '../../words/mishap.ts';
import { brokenRules, earnsStage, type Finding, type Report, type Role } from './check-kata.ts';
import { usageNotes, usageSentence } from './usage-lines.ts';

const homes: Record<Role, string> = { solution: 'solutions', starter: 'generated', mutant: 'generated/mutants' };

/** If something went wrong, it also says what, and how to see it again. */
export function findingLine(finding: Finding): ReportLine {
  const { role, program, wrong, part, usage } = finding;
  const name = role === 'starter' ? 'The starter' : `The ${role} ${printableLine(program.name ?? program.file)}`;
  const verdict = wrong.at(-1);
  if (!verdict)
    return { mark: 'good', text: `${name} ${success(finding)}`, details: usage ? [usageSentence(usage)] : [] };
  const [text, ...details] =
    verdict.kind === 'internal-error' ? errorLines(name, verdict) : failureLines(name, finding, verdict);
  const repeat = { file: `${homes[role]}/${program.file}`, seed: verdict.seed, ...(part && { part }) };
  return { mark: 'bad', text: text!, details, repeat };
}

function success({ role, program, verdicts }: Finding): string {
  const [first] = verdicts;
  const seeds = counted(verdicts.length, 'seed');
  if (role === 'starter') return 'earns no stage.';
  if (role === 'mutant') return `${program.killedBy ? `breaks ${program.killedBy}` : 'dies'} with ${seeds}.`;
  const cost = first?.kind === 'passed' && first.cost;
  const price = cost ? ` It sends ${+cost.messagesPerOperation.toFixed(1)} messages per operation.` : '';
  return `passes with ${seeds}.${price}`;
}

function errorLines(name: string, { kataError, id }: Extract<Verdict, { kind: 'internal-error' }>): string[] {
  if (!kataError) return [`${name} has no verdict, because the judge failed. Reference: ${id}.`];
  return [suiteFailure(kataError)];
}

const suiteFailure = ({ line, message }: KataFailure): string =>
  `suite.ts fails${line ? ` at line ${line}` : ''}: ${printableLine(message)}`;

function failureLines(name: string, { role, program, verdicts, wrong, part }: Finding, verdict: Verdict): string[] {
  if (part) {
    const step = stagesOf(verdict).find(({ outcome }) => outcome === 'broken')?.id;
    return [
      `${name} does not pass the check of ${step ? `step ${step}` : 'a step'} in steps.md.`,
      whatHappened(verdict),
    ];
  }
  if (role === 'solution') return [`${name} does not pass with seed ${verdict.seed}.`, whatHappened(verdict)];
  if (verdict.kind === 'rejected' || verdict.kind === 'exhausted')
    return [`${name} cannot be judged.`, whatHappened(verdict)];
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
  const kills = verdicts.length - wrong.length;
  const none = verdicts.length === 1 ? 'with no seed' : `with none of ${verdicts.length} seeds`;
  const often = kills === 0 ? none : `with only ${kills} of ${verdicts.length} seeds`;
  return [
    `${name} ${program.killedBy ? `breaks ${program.killedBy}` : 'dies'} ${often}.`,
    verdict.kind === 'passed'
      ? `It passes with seed ${verdict.seed}. Add --schedules 10000 below to see if the harm is merely rare. If not, the bug needs another fault, request or rule.`
      : `With seed ${verdict.seed}, it ${verdict.kind === 'crashed' ? 'crashes' : `breaks ${brokenRules(verdict).join(' and ')}`} instead. ${whatHappened(verdict)}`,
  ];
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
export const closingNotes = ({ findings, unbrokenRules }: Report): ReportLine[] => [
  ...unbrokenRules.map((rule) => noteLine(`Nothing has broken the rule ${rule}. Add a mutant that does.`)),
  ...usageNotes(findings),
  ...slownessNotes(findings),
  ...lateFailureNotes(findings),
];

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
