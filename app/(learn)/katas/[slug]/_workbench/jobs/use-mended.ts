'use client';
/** A submission on which the kata's suite failed gets its verdict once the suite is mended, and no stream tells of that. */
import { useEffect, useEffectEvent } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import type { Followed } from '#ui/job/job.ts';
import { fetchList } from './use-submission-list.ts';

/** A whole exam may wait at once, so this asks for the list, which costs far less than a page. */
const everyMs = 15_000;

export function useMended(
  kata: string,
  followed: Followed<SubmissionState> | null,
  followAgain: (id: string) => void,
): void {
  const { refresh } = useRefresh();
  const verdict = followed?.state.kind === 'done' ? followed.state.verdict : null;
  const waiting = verdict?.kind === 'internal-error' && verdict.kataError ? followed!.subject.id : null;
  const look = useEffectEvent(async (id: string) => {
    const row = (await fetchList(kata))?.find((one) => one.id === id);
    if (row?.state !== 'done' || row.outcome === 'internal-error') return;
    followAgain(id);
    refresh();
  });
  useEffect(() => {
    if (waiting === null) return;
    const timer = setInterval(() => void look(waiting), everyMs);
    return () => clearInterval(timer);
  }, [waiting]);
}
