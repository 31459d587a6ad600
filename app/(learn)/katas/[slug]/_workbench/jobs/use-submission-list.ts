'use client';
/** Keeps the list of submissions up to date. A verdict seldom changes anything else, so the page is seldom refreshed. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { mayRaise } from '#app/(learn)/_course/open-points.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import { submissionListSchema, submissionsAddress, type SubmissionRow } from '#contract/job/submit.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import type { Followed } from '#ui/job/job.ts';
import type { WorkbenchProps } from '../props/workbench-props.ts';

type Rows = readonly SubmissionRow[];

const timeoutMs = 10_000;

/** Null if the server gave no list. */
export const fetchList = (kata: string): Promise<Rows | null> =>
  fetch(submissionsAddress(kata), { cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) })
    .then(async (response) => submissionListSchema.parse(await response.json()).submissions)
    .catch(() => null);

export function useSubmissionList(page: WorkbenchProps, followed: Followed<SubmissionState> | null): Rows {
  const { refresh, refreshNow } = useRefresh();
  const given = page.submissions;
  const kata = page.kata.slug;
  /** It stands until the server renders the page again. */
  const [fetched, setFetched] = useState<{ replaces: Rows; rows: Rows } | null>(null);
  const judged = followed?.state.kind === 'done' ? followed.subject.id : null;
  /** A render that began before the verdict may arrive after it, and then the list is fetched again. */
  const isRendered =
    given.some(({ id, state }) => id === judged && state === 'done') ||
    (page.shown?.subject.id === judged && page.shown.state.kind === 'done');
  const missing = isRendered ? null : judged;
  const refreshedFor = useRef<string | null>(null);

  const onList = useEffectEvent((rows: Rows | null) => {
    if (rows !== null) setFetched({ replaces: given, rows });
    const earns = followed?.state.kind === 'done' && mayRaise(page.grades, page.attempt?.mode, followed.state.verdict);
    if (rows !== null && !earns && !outdatesPage(page, rows)) return;
    // Once per verdict, because a page that may no longer show it would be refreshed for ever.
    if (refreshedFor.current === missing) return;
    refreshedFor.current = missing;
    if (rows === null) refresh();
    else refreshNow();
  });
  useEffect(() => {
    if (missing === null) return;
    let wanted = true;
    void fetchList(kata).then((rows) => wanted && onList(rows));
    return () => void (wanted = false);
  }, [kata, missing, given]);
  return fetched?.replaces === given ? fetched.rows : given;
}

interface Rendered {
  /** Newest first. */
  attempts: readonly Pick<AttemptRow, 'id' | 'state' | 'passed'>[];
  /** Whether the URL named a submission. */
  named: boolean;
}

/** Whether the page needs more than the new list of `submissions`, which is newest first. */
export function outdatesPage(
  { attempts: [attempt], named }: Rendered,
  submissions: readonly Pick<SubmissionRow, 'attempt' | 'outcome'>[],
): boolean {
  // Submitting takes the name out of the URL, and Next would go on answering for the old one.
  if (named) return true;
  // The start panel sums up an attempt that has ended, and the work may have opened another.
  if (attempt?.state.kind !== 'open' || submissions[0]?.attempt !== attempt.id) return true;
  return attempt.passed === null && submissions.some((one) => one.attempt === attempt.id && one.outcome === 'passed');
}
