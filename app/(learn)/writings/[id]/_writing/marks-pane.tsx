'use client';
/** The writing's status and, once the learner may see it, the key with its marks. */
import { assess, type Rubric } from '#content/prose/rubric.ts';
import type { WritingDetail } from '#server/writing/queries.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { SavedState } from '#ui/draft/saved-state.tsx';
import { markedCount } from '#ui/prose/review/marks.ts';
import { RubricMarks } from '#ui/prose/review/rubric-marks.tsx';
import { HowItStands } from './how-it-stands.tsx';
import type { AssessmentState } from './use-assessment.ts';

interface MarksPaneProps {
  title: string;
  writing: WritingDetail;
  assessment: AssessmentState;
}

export function MarksPane({ title, writing, assessment }: MarksPaneProps) {
  const { rubric } = writing;
  const { work, assessing, marks } = assessment;
  return (
    <Pane name="key" label="Key and marks">
      <div className="pane-head">
        <h2 className="grow">{title}</h2>
        {rubric && assessing && (
          <span className="text-12 text-ink-3" role="status">
            {markedCount(rubric, marks)} of {rubric.lines.length} marked
          </span>
        )}
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Status and key">
        <HowItStands writing={writing} />
        {rubric && (
          <div className="mt-5">
            <RubricMarks
              rubric={rubric}
              marks={marks}
              onMark={assessing ? assessment.onMark : undefined}
              disabled={!work.open && !work.sending}
              current={assessment.current}
              onCurrent={assessing ? assessment.setCurrent : undefined}
            />
          </div>
        )}
      </div>
      {rubric && assessing && <SubmitMarks rubric={rubric} assessment={assessment} />}
    </Pane>
  );
}

function SubmitMarks({ rubric, assessment: { work, marks, send } }: { rubric: Rubric; assessment: AssessmentState }) {
  return (
    <div className="decide">
      <RefusalNote message={work.refusal} className="w-full" />
      <SavedState draft={work.draft} standalone="closed" />
      <span className="grow text-12 text-ink-2">{outcomeText(assess(rubric, marks))}</span>
      <Button
        look="primary"
        disabled={!work.open || markedCount(rubric, marks) < rubric.lines.length}
        onClick={() => void send()}
      >
        {work.sending ? 'Submitting' : 'Submit marks'}
      </Button>
    </div>
  );
}

function outcomeText(assessment: ReturnType<typeof assess>): string {
  if (assessment.kind === 'unfinished')
    return 'Mark every line. To be accepted, you need at least two-thirds met and none missing.';
  return assessment.outcome === 'accepted'
    ? 'With these marks, your work will be accepted and recorded as self-assessed.'
    : 'With these marks, your work won’t be accepted. You can then revise and resubmit it.';
}
