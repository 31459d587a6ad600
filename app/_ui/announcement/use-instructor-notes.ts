'use client';
/** Keeps the notes on a verdict up to date while an attempt's stream is open. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import {
  breaksRules,
  type HeardCohort,
  type InstructorNote,
  instructorNoteSchema,
} from '#contract/teaching/announcements.ts';
import type { Followed } from '../job/job.ts';

/** A whole class hears of a note at once, so each page waits for a random part of this before it asks. */
const spreadMs = 3000;
const retryMs = 10_000;

const none: readonly InstructorNote[] = [];

/** A verdict arrives with its notes. The stream says only that they have changed, and the server decides again. */
export function useInstructorNotes(
  followed: Followed<SubmissionState> | null,
  cohorts: readonly HeardCohort[] | undefined,
): readonly InstructorNote[] {
  const [fetched, setFetched] = useState<{ of: SubmissionState; notes: InstructorNote[] } | null>(null);
  /** Empty if the learner may see no note on this kata. */
  const mark = cohorts?.map(({ notesMark }) => notesMark ?? '').join('');
  const state = followed?.state;

  const fetchNotes = useEffectEvent(async (signal: AbortSignal) => {
    if (!followed || state?.kind !== 'done' || !breaksRules(state.verdict)) return;
    const response = await fetch(`/api/submissions/${followed.subject.id}/notes`, { signal });
    setFetched({ of: state, notes: instructorNoteSchema.array().parse(await response.json()) });
  });
  useEffect(() => {
    if (!mark) return;
    const leaving = new AbortController();
    const ask = () => {
      fetchNotes(leaving.signal).catch(() => {
        if (!leaving.signal.aborted) timer = setTimeout(ask, retryMs);
      });
    };
    let timer = setTimeout(ask, Math.random() * spreadMs);
    return () => {
      leaving.abort();
      clearTimeout(timer);
    };
  }, [mark]);

  if (mark === '' || state?.kind !== 'done') return none;
  return fetched?.of === state ? fetched.notes : (state.instructorNotes ?? none);
}
