'use client';
/** A learner outside a cohort compares their sentence with the model answer, line by line. */
import type { Rubric } from '#content/prose/rubric.ts';
import { OfflineBar } from '#ui/desk/offline-bar.tsx';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { StandaloneNotes } from '#ui/prose/drafting/standalone-notes.tsx';
import { assessmentShape } from '#ui/prose/review/review-prose.ts';
import { RubricMarks } from '#ui/prose/review/rubric-marks.tsx';
import { FinishCheck } from '../_written/finish-check.tsx';
import { checkClosed, useAssessment, type AssessmentSettings } from '../_written/use-assessment.ts';

export function SentenceCheck({
  rubric,
  primary,
  ...settings
}: AssessmentSettings & { rubric: Rubric; primary: boolean }) {
  const assessment = useAssessment(settings);
  const { work } = assessment;
  return (
    <div>
      <StandaloneNotes work={work} to={`/writings/${settings.writing.id}`} why={checkClosed} />
      <RubricMarks rubric={rubric} {...assessment.marking} linesOnly />
      <FinishCheck rubric={rubric} assessment={assessment} primary={primary} className="mb-2" />
      <OfflineBar draft={work.draft} />
      <ProseDiverged draft={work.draft} what="check" shape={assessmentShape(rubric)} />
    </div>
  );
}
