/** Whose exam it is, with Adjust and the way to the next learner. */
import { neighboursIn } from '#app/(teach)/cohorts/[id]/learners/neighbours.ts';
import { AdjustButton } from '#app/(teach)/cohorts/_adjust/adjust-button.tsx';
import { Pager } from '#app/(teach)/cohorts/_cohort/pager.tsx';
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { MarkingPlace } from '#server/summaries/marking/select-marking.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { Link } from '#ui/controls/link.tsx';

export function MarkingHead({ place }: { place: MarkingPlace }) {
  const { cohort, exam, learner, examinees } = place;
  const room = roomAddress(cohort.id, exam.id);
  return (
    <div className="flex flex-wrap items-end justify-between gap-x-8 gap-y-4">
      <div className="min-w-0">
        <p className="text-13 wrap-anywhere">
          <Link href={room}>
            {!saysExam(exam.title) && 'Exam: '}
            <bdi>{visibleText(exam.title)}</bdi>
          </Link>
        </p>
        <h1 className="mt-1 wrap-anywhere">
          <bdi>{visibleText(learner.name)}</bdi>
        </h1>
      </div>
      <div className="flex flex-wrap items-end gap-x-6 gap-y-2 max-wide:w-full max-wide:justify-between print:hidden">
        <Pager {...neighboursIn(examinees, learner.id, (other) => `${room}/${other}`)} />
        <AdjustButton key={learner.id} cohort={cohort.id} learner={learner} assignment={exam.id} hotkey />
      </div>
    </div>
  );
}
