/**
 * The heading and summary of each kind of verdict. Numbers have units, and nothing reveals how the suite finds bugs.
 */
import { wordsOfKata } from '#content/find-words.ts';
import { textIn } from '#content/words/reading.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText, withoutTypesetting } from '#content/words/visible-text.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { counted } from '#contract/text/counted.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { explainRecords } from '#contract/verdict/records.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { headwayOf, shownOutcome, stagesOf } from '#contract/verdict/shown-outcome.ts';
import { notStartedSentence } from '#contract/verdict/stages.ts';
import { explainTooManyEvents } from '#contract/verdict/too-many-events.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { signOf } from '../signs/status.tsx';

const number = new Intl.NumberFormat('en-GB');
/** "1,204" */
export const count = (value: number): string => number.format(value);
/** "0.31 s" */
export const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

/** The outcomes that verdicts and runs share: the execution ended before any rule was judged. */
export type Ending = Extract<Verdict | RunReport, { kind: 'crashed' | 'exhausted' | 'rejected' | 'internal-error' }>;

/** By resource. */
export const exhaustedHeadings: Record<Extract<Verdict, { kind: 'exhausted' }>['resource'], string> = {
  time: 'Ran too long',
  memory: 'Used too much memory',
  output: 'Too much output',
};

/** The heading for each kind of outcome. */
export function headingOf(outcome: Verdict | RunReport): string {
  if (outcome.kind === 'exhausted') {
    if (outcome.tooManyEvents) return 'Too many events';
    return outcome.records ? 'Too much to record' : exhaustedHeadings[outcome.resource];
  }
  const shown = shownOutcome(outcome);
  return shown === 'ran' ? 'Ran' : signOf(shown, headwayOf(outcome)).word;
}

/** One or two sentences that explain why an execution ended early. */
export function explainEnding(ended: Ending): string {
  switch (ended.kind) {
    case 'crashed':
      return visibleText(ended.error);
    case 'exhausted':
      if (ended.tooManyEvents) return explainTooManyEvents(ended.tooManyEvents);
      if (ended.records) return explainRecords(ended.limit);
      return ended.endless ? explainEndless(ended.endless, ended.limit) : explainExhausted(ended.resource, ended.limit);
    case 'rejected':
      // A compiler's message has no full stop.
      return `${visibleText(ended.message).replace(/(?<![.?!…])$/, '.')} Nothing was judged.`;
    case 'internal-error':
      return explainInternalError(ended);
  }
}

function explainInternalError(ended: Extract<Ending, { kind: 'internal-error' }>): string {
  const isOwn = isOwnKata(ended.kata);
  // Only a submission's verdict names a suite. A run is not tried again.
  const isSubmission = 'suite' in ended;
  if (ended.kataError) {
    const failed = 'The kata’s own checks failed, not your code.';
    if (!isOwn) return `${failed} Tell your instructor, so that its author can mend it.`;
    const next = isSubmission ? 'Your submission will be judged' : 'Try again';
    return `${failed} Your instructors have been told. ${next} once the kata is mended.`;
  }
  if (!isSubmission) return 'The judge failed, not your code. Try again, and tell the operator if it keeps happening.';
  const remedy = isOwn ? 'your instructor to regrade the kata' : 'the operator to run “regrade --apply”';
  return `The judge failed, not your code. The site tries again for about a day after you submit, and a pass keeps its time of submission. Reload to check. If this message stays, ask ${remedy}.`;
}

function explainEndless(
  { name, schedule }: NonNullable<Extract<Ending, { kind: 'exhausted' }>['endless']>,
  limit: number,
): string {
  const who = name ? `${visibleText(name)}()` : 'One of your functions';
  return `${who} never returned in execution ${count(schedule)} and used all ${count(limit)} ms of CPU time.`;
}

/** The limit on one execution. A longer one is the limit on all of them together, each of which returned. */
const executionLimitMs = 5000;
const endless = 'Check for an infinite loop or recursion.';
const tooSlow = 'Check for heavy work that it repeats in every event.';

function explainExhausted(resource: keyof typeof exhaustedHeadings, limit: number): string {
  switch (resource) {
    case 'time':
      return `Your code used all ${count(limit)} ms of CPU time. ${limit > executionLimitMs ? tooSlow : endless}`;
    case 'memory':
      return `Your code used more than ${count(limit)} MiB of memory. Check for a list that keeps growing.`;
    case 'output':
      return `Your code’s output, messages and state exceeded ${count(limit)} KiB. Check for a list or string that keeps growing.`;
  }
}

/** The source line that an outcome points to, or null. */
export function lineOf(outcome: Verdict | RunReport): { line: number; column?: number } | null {
  if (outcome.kind === 'exhausted') {
    const line = (outcome.endless ?? outcome.tooManyEvents)?.line;
    return line === undefined ? null : { line };
  }
  if ((outcome.kind !== 'crashed' && outcome.kind !== 'rejected') || outcome.line === undefined) return null;
  return outcome.kind === 'rejected' ? { line: outcome.line, column: outcome.column } : { line: outcome.line };
}

/** What the editor marks: an error, or the statement that the verdict blames. A function's first line is no mistake. */
export function markerOf(verdict: Verdict): { line: number; column?: number; message: string } | null {
  if (verdict.kind === 'crashed' || verdict.kind === 'rejected') {
    const place = lineOf(verdict);
    return place && { ...place, message: `${headingOf(verdict)}: ${explainEnding(verdict)}` };
  }
  const lead = leadOf(verdict);
  const blamed = lead?.cause ?? lead;
  if (blamed?.line === undefined || blamed.within !== undefined) return null;
  const { line, headline, message } = blamed;
  return { line, message: visibleText(headline ? `${withoutTypesetting(headline)}. ${message}` : message) };
}

/**
 * The sentence under “Passed”: how many rules held, in how many schedules. `held` leaves out rules that were not
 * reached.
 */
export function summarisePassed(verdict: Extract<Verdict, { kind: 'passed' }>, held = verdict.invariants): string {
  const { schedules, events, bonus, bonusViolations, part } = verdict;
  const rule = bonus.length + bonusViolations.length > 0 ? 'required rule' : 'rule';
  const covers = part === undefined ? '' : `This pass covers ${partOnly(part)}. `;
  return `${covers}${counted(held, rule)} passed in ${counted(schedules, 'execution')}, ${counted(events, 'event')}.`;
}

/** The sentences under the heading of an unfinished verdict or run. Code is in backticks. */
export function summariseUnfinished(outcome: Verdict | RunReport): string {
  const news = shownOutcome(outcome) === 'right-so-far' ? 'What you have written breaks no rule. ' : '';
  return news + notStartedSentence(stagesOf(outcome));
}

/** The label for a coverage key. Keys are stored in verdicts and cannot change, but most read well as they are. */
export const coverageLabel = (kata: string, key: string): string => textIn(wordsOfKata(kata).coverage, key) ?? key;
