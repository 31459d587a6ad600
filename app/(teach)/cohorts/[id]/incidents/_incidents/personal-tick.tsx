/** Whether outages that learners choose for themselves earn the cohort's points. */
import { useId } from 'react';
import { Checkbox } from '#app/(teach)/cohorts/_forms/checkbox.tsx';
import { counted } from '#contract/text/counted.ts';

interface PersonalTickProps {
  ticked: boolean;
  analyses: number;
  onTick(ticked: boolean): void;
}

export function PersonalTick({ ticked, analyses, onTick }: PersonalTickProps) {
  const id = useId();
  return (
    <>
      <h2 className="mt-8">Learners’ own</h2>
      <label className="mt-2 flex items-start gap-3 text-13 font-medium">
        <Checkbox className="mt-0.5" aria-describedby={id} checked={ticked} onTick={onTick} />
        An outage of a learner’s own choice earns points
      </label>
      <p id={id} className="mt-1 ml-7 max-w-[68ch] text-13 text-ink-2">
        The learner gives a title and a link. With or without points, you review the analysis against a general rubric.
        {analyses > 0 && ` Your learners have submitted ${counted(analyses, 'such analysis', 'such analyses')}.`}
      </p>
    </>
  );
}
