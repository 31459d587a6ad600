'use client';
/** What an open attempt can earn, below the desk's top bar. */
import { useEffect, type ReactNode } from 'react';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { cautionFor, type Subject } from './open-points.ts';
import { keyOf } from './grade-words.ts';
import { GradeLine } from './grades.tsx';

interface GradesBarProps {
  /** As the server rendered it. */
  page: Subject & { grades: readonly OwnGrade[]; attempt: PageAttempt | null };
  /** With the latest news. */
  attempt: PageAttempt;
  afterPass?: boolean;
}

export function GradesBar({ page, attempt, afterPass = false }: GradesBarProps) {
  const { grades } = page;
  const { refresh } = useRefresh();
  // Granted minutes move the due time too, and only the server knows how far.
  const isStale = grades.some(({ due }) => due !== null) && attempt.deadlineAt !== page.attempt?.deadlineAt;
  useEffect(() => {
    if (isStale) refresh();
  }, [isStale, attempt.deadlineAt, refresh]);
  if (grades.length === 0) return null;
  return (
    <PointsBar>
      {grades.map((grade) => (
        <p key={keyOf(grade)}>
          <GradeLine grade={grade} afterPass={afterPass} />{' '}
          <b className="text-ochre">{cautionFor(grade, attempt, page)}</b>
        </p>
      ))}
    </PointsBar>
  );
}

export const PointsBar = ({ children }: { children: ReactNode }) => (
  <section
    aria-label="Your points"
    className="flex-none border-b border-line bg-panel px-4 py-1 text-13 text-ink-2 max-wide:text-12 print:hidden"
  >
    {children}
  </section>
);
