'use client';
/** A kata's points, the learner's due time and what is still missing, for each cohort that sets it. */
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import { ExamLine } from './exam-line.tsx';
import { StakeChanges } from './stake-changes.tsx';
import { dueVerb, inCohort, outlookWords, pointsWords, scoreWords } from './stake-words.ts';
import { useDateWords } from './use-date-words.ts';

interface StakesProps {
  stakes: readonly Stake[];
  /** Says "0 of 20 points", where "20 points" would read as earned. */
  afterPass?: boolean;
}

export function Stakes({ stakes, afterPass = false }: StakesProps) {
  if (stakes.length === 0) return null;
  return (
    <section aria-label="Your points" className="note mt-4 flex-col gap-1 text-14">
      {stakes.map((stake) => (
        <div key={stake.cohortId}>
          <StakeLine stake={stake} afterPass={afterPass} />
          <StakeChanges stake={stake} />
        </div>
      ))}
    </section>
  );
}

/** "40 points, due today, 04:51. Only a timed pass earns them." */
export function StakeLine({ stake, afterPass }: { stake: Stake; afterPass: boolean }) {
  const wordsOf = useDateWords();
  if (stake.exam) return <ExamLine stake={stake} exam={stake.exam} />;
  const verb = dueVerb(stake);
  return (
    <span className="wrap-anywhere">
      <b>{afterPass ? scoreWords(stake) : pointsWords(stake)}</b>
      {inCohort(stake)}
      {stake.due && verb && (
        <>
          , {verb} <time dateTime={new Date(stake.due.atMs).toISOString()}>{wordsOf(stake.due).when}</time>
        </>
      )}
      . {outlookWords(stake)}
    </span>
  );
}
