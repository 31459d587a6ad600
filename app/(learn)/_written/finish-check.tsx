'use client';
/** Ends a learner's check of their own text, and says beforehand what will come of it. */
import { assess, type Marks, type Rubric } from '#content/prose/rubric.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { SavedBeside } from './saved-beside.tsx';
import { markedCount } from '#ui/prose/review/marks.ts';
import type { AssessmentState } from './use-assessment.ts';

interface FinishCheckProps {
  rubric: Rubric;
  assessment: AssessmentState;
  primary: boolean;
  className: string;
}

export function FinishCheck({
  rubric,
  assessment: { work, mustRevise, marks, send },
  primary,
  className,
}: FinishCheckProps) {
  if (mustRevise)
    return (
      <div className={className}>
        <RefusalNote message={work.refusal} className="w-full" />
        <Button look="primary" disabled={!work.open} onClick={() => void send()}>
          Revise
        </Button>
      </div>
    );
  return (
    <div className={`flex flex-wrap items-center gap-x-3 gap-y-2 ${className}`}>
      <RefusalNote message={work.refusal} className="w-full" />
      <p className="w-full text-13 text-ink-2" role="status">
        {markedCount(rubric, marks)} of {rubric.lines.length} checked. {outlook(rubric, marks)}
      </p>
      <Button
        look={primary ? 'primary' : 'plain'}
        disabled={!work.open || markedCount(rubric, marks) < rubric.lines.length}
        onClick={() => void send()}
      >
        {work.sending ? 'Finishing' : 'Finish check'}
      </Button>
      <SavedBeside draft={work.draft} standalone="closed" />
    </div>
  );
}

function outlook(rubric: Rubric, marks: Marks): string {
  const assessment = assess(rubric, marks);
  if (assessment.kind === 'unfinished') return 'Two-thirds must be met, and none missing.';
  return assessment.outcome === 'accepted' ? 'That is enough.' : 'Not enough yet, so you can revise it next.';
}
