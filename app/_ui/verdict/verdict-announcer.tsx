'use client';
/** Tells a screen reader of a verdict as it arrives: its heading, and its headline or the next step. */
import { useState } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import type { Followed } from '../job/job.ts';
import { AuthorText } from '../text/with-code.tsx';
import { findingsOf } from './findings.ts';
import { verdictSignOf } from './verdict-sign.ts';
import { explainEnding, headingOf, summariseUnfinished } from './words.ts';

type Done = Extract<SubmissionState, { kind: 'done' }>;

/** A program chooses its own error, so that may be long. */
const newsUnitsMax = 200;

/** Code is in backticks. */
export function spokenVerdict(state: Done): string {
  const heading = state.lesson ? verdictSignOf(state).word : headingOf(asLesson(state.verdict));
  return `${heading}. ${verdictNews(state).split('\n', 1)[0]!.slice(0, newsUnitsMax).toWellFormed()}`.trim();
}

function verdictNews({ verdict: stored, lesson, explained }: Done): string {
  if (lesson && lesson.turn !== 'tried') return `Next, step ${lesson.current + 1}: ${lesson.titles[lesson.current]}`;
  const verdict = asLesson(stored);
  if (verdict.kind === 'passed') return '';
  if (isUnfinished(verdict)) return summariseUnfinished(verdict);
  return verdict.kind === 'failed' ? (findingsOf(verdict, explained).lead?.headline ?? '') : explainEnding(verdict);
}

/**
 * Keep it mounted and outside any pane that can hide, because a reader hears only the changes to a region that it knows.
 * It is silent about a verdict that was there already, and empty while the judge works, so that the same words are
 * heard again.
 */
export function VerdictAnnouncer({ followed }: { followed: Followed<SubmissionState> | null }) {
  const [awaited, setAwaited] = useState<string | null>(null);
  const isDone = followed?.state.kind === 'done';
  const id = followed?.subject.id ?? null;
  // Opening another verdict from the list ends the wait, so the way back announces nothing.
  const wanted = !isDone || id === awaited ? id : null;
  if (wanted !== awaited) setAwaited(wanted);
  return (
    <p className="sr-only" aria-live="polite" aria-atomic="true" data-announced>
      {followed?.state.kind === 'done' && id === awaited && <AuthorText>{spokenVerdict(followed.state)}</AuthorText>}
    </p>
  );
}
