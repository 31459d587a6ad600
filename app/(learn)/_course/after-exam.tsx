'use client';
/** Keeps a page up to date after an exam: it fetches an awaited result, and returns to an attempt that is reopened. */
import { attemptNewsSchema } from '#contract/attempt/attempt-events.ts';
import { reopenHoursMax } from '#contract/teaching/reopening.ts';
import { hourMs } from '#contract/time-units.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { useEventStream } from '#ui/browser/use-event-stream.ts';
import { TurnPage } from './turn-page.tsx';

/** A whole hall waits at once, while the judge needs the machine. */
const askAgainMs = 20_000;

const reopenMsMax = reopenHoursMax * hourMs;

interface AfterExamProps {
  grades: readonly OwnGrade[];
  /** Whether the page follows an unjudged submission, and refreshes itself at its verdict. */
  hearsVerdict?: boolean;
}

export function AfterExam({ grades, hearsVerdict = false }: AfterExamProps) {
  const [last] = grades
    .flatMap(({ exam, readMs }) => (exam?.sat && readMs - exam.sat.endedMs < reopenMsMax ? exam.sat : []))
    .toSorted((one, other) => other.endedMs - one.endedMs);
  useEventStream(last ? `/api/attempts/${last.attempt}/events` : null, (news) => {
    // A new document, so that nothing that was read in between stays in the router's cache.
    if (attemptNewsSchema.safeParse(news).data?.state.kind === 'open') location.replace('/exam');
  });
  if (hearsVerdict) return null;
  const awaited = grades.find(({ exam }) => exam?.awaits);
  return awaited && <TurnPage atMs={awaited.readMs + askAgainMs} readMs={awaited.readMs} />;
}
