'use client';
/** What is at stake in an open attempt, below the desk's top bar. */
import { useEffect, type ReactNode } from 'react';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { cautionFor, type Subject } from './at-stake.ts';
import { StakeLine } from './stakes.tsx';

interface StakesBarProps {
  /** As the server rendered it. */
  page: Subject & { stakes: readonly Stake[]; attempt: PageAttempt | null };
  /** With the latest news. */
  attempt: PageAttempt;
  afterPass?: boolean;
}

export function StakesBar({ page, attempt, afterPass = false }: StakesBarProps) {
  const { stakes } = page;
  const { refresh } = useRefresh();
  // Granted minutes move the due time too, and only the server knows how far.
  const isStale = stakes.some(({ due }) => due !== null) && attempt.deadlineAt !== page.attempt?.deadlineAt;
  useEffect(() => {
    if (isStale) refresh();
  }, [isStale, attempt.deadlineAt, refresh]);
  if (stakes.length === 0) return null;
  return (
    <PointsBar>
      {stakes.map((stake) => (
        <p key={stake.cohortId}>
          <StakeLine stake={stake} afterPass={afterPass} />{' '}
          <b className="text-ochre">{cautionFor(stake, attempt, page)}</b>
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
