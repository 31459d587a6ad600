/** How far the learner is with a kata, and what the standard still needs once it is passed. */
import { Clock, Hourglass } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RequirementStep } from '#content/standing/next-best-step.ts';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { KataSummary } from './kata-summary.ts';

export function ProgressCell({ summary, needed }: { summary: KataSummary; needed: RequirementStep | null }) {
  const { running, passed, inPart, waitingSince, lastAt } = summary;
  if (running)
    return (
      <>
        <Status tone="caution" glyph={Clock} small>
          In progress
        </Status>
        {running.deadlineAt && <Note before="until" at={running.deadlineAt} />}
      </>
    );
  if (waitingSince)
    return (
      <>
        <Status tone="caution" glyph={Hourglass} small>
          Waiting
        </Status>
        <Note before="since" at={waitingSince} />
      </>
    );
  if (!lastAt) return <span className="text-ink-3">Not started</span>;
  const left = passed > 0 && needed?.step.kind === 'begin' && needed.standing.missing;
  return (
    <>
      <span>{passed === 0 ? 'Not passed yet' : inPart ? 'Part passed' : 'Passed'}</span>
      {left && <span className="text-12 text-ink-2">{left}</span>}
      {passed === 0 && <Note before="last attempt" at={lastAt} />}
    </>
  );
}

const Note = ({ before, at }: { before: string; at: Date }): ReactNode => (
  <span className="text-12 text-ink-3">
    {before} <Moment ms={at.getTime()} />
  </span>
);
