/** Builds the inputs for tests of the standing: attempts, and the work submitted in them. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { catalogue } from '../catalogue.ts';
import type { AttemptItem, ReviewState, Reviewer, SubmissionItem, WritingItem } from '../standing/work.ts';

const monday = Date.UTC(2026, 10, 23, 9);
let made = 0;
const nextId = () => `item-${++made}`;

const limitMinutesOf = (kata: string): number => catalogue.find(({ slug }) => slug === kata)!.limitMinutes;

/** Ended by the learner unless `more` says otherwise. Later calls get higher numbers and later dates. */
export function attempt(kata: string, mode: Mode, more: Partial<AttemptItem> = {}): AttemptItem {
  const startedAt = new Date(monday + made * 24 * 60 * minuteMs);
  const deadline = new Date(startedAt.getTime() + limitMinutesOf(kata) * minuteMs);
  return {
    id: nextId(),
    kata,
    incident: null,
    mode,
    number: made,
    startedAt,
    deadlineAt: mode === 'practice' ? null : deadline,
    endedAt: deadline,
    end: 'handed-in',
    ...more,
  };
}

/** `minutes` into the attempt. */
export const into = ({ startedAt }: AttemptItem, minutes: number): Date =>
  new Date(startedAt.getTime() + minutes * minuteMs);

/** The moment `ms` after the deadline. */
export const afterDeadline = ({ deadlineAt }: AttemptItem, ms: number): Date => new Date(deadlineAt!.getTime() + ms);

/** A pass after ten minutes, in TypeScript, unless told otherwise. */
export function submission(of: AttemptItem, more: Partial<SubmissionItem> = {}): SubmissionItem {
  const at = more.at ?? into(of, 10);
  return {
    kind: 'submission',
    id: nextId(),
    kata: of.kata,
    attempt: of,
    at,
    usedMs: at.getTime() - of.startedAt.getTime(),
    language: 'typescript',
    outcome: 'passed',
    part: null,
    headline: null,
    suite: '41bd07e9ab12',
    traceHash: '9a0c2f7711223344',
    bonus: [],
    pastedPercent: 0,
    ...more,
  };
}

function writing(kind: WritingItem['kind'], kata: string, of: AttemptItem | null, more: Partial<WritingItem>) {
  const at = more.at ?? (of ? into(of, 20) : new Date(monday + ++made * minuteMs));
  return {
    kind,
    id: nextId(),
    kata,
    incident: of?.incident ?? null,
    attempt: of,
    at,
    usedMs: of ? at.getTime() - of.startedAt.getTime() : null,
    words: 600,
    sentence: null,
    review: waiting,
    reviews: [],
    ...more,
  } satisfies WritingItem;
}

export const argument = (of: AttemptItem, more: Partial<WritingItem> = {}): WritingItem =>
  writing('argument', of.kata, of, { words: 84, ...more });

export const analysis = (of: AttemptItem, more: Partial<WritingItem> = {}): WritingItem =>
  writing('analysis', of.kata, of, more);

export const explanation = (kata: string, more: Partial<WritingItem> = {}): WritingItem =>
  writing('explanation', kata, null, { words: 9, sentence: 'Take the larger counter, then count.', ...more });

export const waiting: ReviewState = { kind: 'waiting', for: 'instructor' };
const instructor: Reviewer = { kind: 'instructor', name: 'A. Okonkwo' };
const reviewedAt = new Date(monday + 90 * 24 * 60 * minuteMs);
export const accepted: ReviewState = { kind: 'accepted', at: reviewedAt, by: instructor };
export const returned: ReviewState = { kind: 'returned', at: reviewedAt, by: instructor };
export const selfAssessed: ReviewState = { kind: 'accepted', at: reviewedAt, by: { kind: 'writer' } };
