/** Turns an attempt and its submissions into a table row. Pure. */
import { isPasted } from '#content/attempt/arrival.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { isGivenUp } from '#content/standing/evidence.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { stepsPassedText, type StepsPassed } from '#contract/verdict/steps.ts';
import { inTime } from '#domain/attempt/state.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import type { SheetAttempt, SheetSubmission } from '#server/summaries/learner/sheet.ts';
import { outcomeOf, type AttemptOutcome } from '#ui/history/attempt-outcome.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { spanText } from '#ui/history/time-words.ts';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import { outcomes } from '#ui/signs/status.tsx';
import type { LineAttempt } from './line-layout.ts';

interface LineMark {
  id: string;
  afterMs: number;
  href: string;
  kind: 'passed' | 'failed' | 'undecided';
  /** "Submission 3, after 28:10: Two leaders in one term" */
  name: string;
}

export type LineOutcome =
  | { kind: 'attempt'; outcome: AttemptOutcome }
  /** How many rules the last submission broke, if its stage is not known. */
  | { kind: 'rules'; count: number }
  /** The stage that the last submission reached. It is `broken`, or else not started. */
  | { kind: 'stage'; title: string; broken: boolean }
  /** How far a lesson has got. */
  | { kind: 'steps'; steps: StepsPassed }
  | { kind: 'prose'; review: WritingItem['review']['kind'] };

export interface AttemptLine extends LineAttempt {
  id: string;
  kata: string;
  /** The kata's. */
  title: string;
  /** "attempt 3, from memory" */
  about: string;
  startedMs: number;
  /** Time to the first pass, or else to the end, or else until now. */
  usedMs: number;
  open: boolean;
  outcome: LineOutcome;
  /** For the first pass. Null if there is none. */
  passedPercent: number | null;
  marks: readonly LineMark[];
}

export function lineOf(attempt: SheetAttempt, now: Date, katas: KnownKatas, titles?: IncidentTitles): AttemptLine {
  const { id, kata, incident, mode, number, startedAt, deadlineAt, endedAt, end, submissions, writings } = attempt;
  const until = Math.max(0, (endedAt ?? now).getTime() - startedAt.getTime());
  const pass = submissions.find(({ outcome }) => outcome === 'passed');
  const prose = katas.find(kata)?.languages.length === 0;
  return {
    id,
    kata,
    title: katas.titleOf(kata),
    about: [
      incident === null ? `attempt ${number}` : incidentInSentence(incident, titles),
      (mode !== 'timed' || attempt.examKind) && modeName(mode, attempt.examKind).toLowerCase(),
      pass?.part && partOnly(pass.part),
    ]
      .filter(Boolean)
      .join(', '),
    startedMs: startedAt.getTime(),
    usedMs: pass?.usedMs ?? until,
    open: end === null,
    // Practice stays open for days after the last work on it.
    lengthMs: mode === 'practice' ? (submissions.at(-1)?.usedMs ?? until) : until,
    limitMs: deadlineAt && deadlineAt.getTime() - startedAt.getTime(),
    outcome: outcomeOfLine(attempt, pass, prose, now),
    passedPercent: pass?.pastedPercent ?? null,
    marks: prose ? writings.map(writingMark) : submissions.map(submissionMark),
  };
}

function outcomeOfLine(
  { mode, deadlineAt, end, submissions, writings }: SheetAttempt,
  pass: SheetSubmission | undefined,
  prose: boolean,
  now: Date,
): LineOutcome {
  const writing = writings.at(-1);
  if (prose && writing) return { kind: 'prose', review: writing.review.kind };
  const steps = submissions.findLast((one) => one.steps)?.steps;
  if (!pass && steps) return { kind: 'steps', steps };
  const last = submissions.at(-1);
  if (!pass && !isGivenUp({ mode, end }) && last) {
    if (last.stage && last.unfinished !== 'not-started')
      return { kind: 'stage', title: last.stage, broken: !last.unfinished };
    if (last.rules.length > 0) return { kind: 'rules', count: last.rules.length };
  }
  const state =
    end === null
      ? ({ kind: inTime({ deadlineAt }, now) ? 'open' : 'expiring' } as const)
      : ({ kind: 'ended', end } as const);
  const passed = pass ? { inTime: inTime({ deadlineAt }, pass.at), whole: pass.part === null } : null;
  const facts = { mode, state, passed, submissions: submissions.length, last: last?.unfinished ?? null, prose };
  return { kind: 'attempt', outcome: outcomeOf(facts) };
}

function submissionMark(submission: SheetSubmission, index: number): LineMark {
  const { id, usedMs } = submission;
  const outcome = submission.unfinished ?? submission.outcome;
  const { tone } = outcomes[outcome];
  return {
    id,
    afterMs: usedMs,
    href: `/submissions/${id}`,
    kind: outcome === 'passed' ? 'passed' : tone === 'broken' || outcome === 'rejected' ? 'failed' : 'undecided',
    name: `Submission ${index + 1}, after ${spanText(usedMs)}: ${resultWords(submission)}`,
  };
}

function resultWords({ outcome, unfinished, steps, headline, stage, part, pastedPercent }: SheetSubmission): string {
  if (steps) return stepsPassedText(steps);
  const word = outcomes[unfinished ?? outcome].word.toLowerCase();
  if (outcome === 'passed')
    return [word, part && partOnly(part), isPasted(pastedPercent) && 'pasted'].filter(Boolean).join(', ');
  const result = outcome === 'failed' && !unfinished && headline ? headline.replaceAll('`', '') : word;
  return stage ? `${result}, at “${stage}”` : result;
}

const reviewed: Record<WritingItem['review']['kind'], string> = {
  accepted: 'accepted',
  returned: 'returned',
  waiting: 'awaiting review',
  missed: 'not accepted',
  incomplete: 'not finished in time',
};

const writingMark = ({ id, usedMs, review }: WritingItem): LineMark => ({
  id,
  afterMs: usedMs ?? 0,
  href: `/writings/${id}`,
  kind: review.kind === 'accepted' ? 'passed' : 'undecided',
  name: `Submitted after ${spanText(usedMs ?? 0)}: ${reviewed[review.kind]}`,
});
