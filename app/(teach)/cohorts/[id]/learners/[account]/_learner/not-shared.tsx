/** Replaces the work of a learner who does not share it. */
import { EyeOff } from 'lucide-react';
import { visibleText } from '#content/words/visible-text.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { smallIcon } from '#ui/signs/icon.ts';

export function NotShared({ place: { name, own, cohort }, hasSat }: { place: LearnerPlace; hasSat: boolean }) {
  return (
    <div className="note max-w-[68ch]">
      <EyeOff {...smallIcon} />
      <p>
        <b>Not shared.</b>{' '}
        {own ? (
          <>
            Instructors of <bdi>{visibleText(cohort.name)}</bdi> can see
          </>
        ) : (
          <>
            <bdi>{visibleText(name)}</bdi> joined when instructors could see only written work, and hasn’t agreed to
            share more. You can see
          </>
        )}{' '}
        {hasSat && 'this cohort’s exams, '}submitted written work and any attempt that’s currently open.
      </p>
    </div>
  );
}
