'use client';
/** The writing's status and, once the learner may see it, the key with its marks. */
import type { ReactNode } from 'react';
import { FinishCheck } from '#app/(learn)/_written/finish-check.tsx';
import { HowItStands } from '#app/(learn)/_written/how-it-stands.tsx';
import { OwnMarks } from '#app/(learn)/_written/own-marks.tsx';
import type { AssessmentState } from '#app/(learn)/_written/use-assessment.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { Pane } from '#ui/desk/desk.tsx';

interface MarksPaneProps {
  writing: WritingDetail;
  assessment: AssessmentState;
  after: ReactNode;
}

/** Only a learner who has a reviewer reads of a review. */
export const paneTitle = ({ cohorts, reviews }: WritingDetail): string =>
  cohorts.length > 0 || reviews.some(({ selfAssessed }) => !selfAssessed) ? 'Review' : 'Check';

export function MarksPane({ writing, assessment, after }: MarksPaneProps) {
  const { rubric } = writing;
  const lostMarks =
    writing.reviews.at(-1)?.selfAssessed === false && Object.values(assessment.marks).some((mark) => mark !== 'met');
  const title = paneTitle(writing);
  const lines = (rubric ?? writing.bareRubric) && <OwnMarks writing={writing} {...assessment.marking} />;
  return (
    <Pane name="key" label={title}>
      <div className="pane-head">
        <h2>{title}</h2>
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Status">
        <HowItStands writing={writing} />
        {lines && (
          <div className="mt-4">
            {after ? (
              <Fold title="Line by line" open={lostMarks}>
                {lines}
              </Fold>
            ) : (
              lines
            )}
          </div>
        )}
        {after}
      </div>
      {rubric && assessment.assessing && (
        <FinishCheck rubric={rubric} assessment={assessment} primary className="decide" />
      )}
    </Pane>
  );
}
