'use client';
/** The marks on a learner's own text, line by line. While the key is closed, the lines have only their names. */
import type { Rubric } from '#content/prose/rubric.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { RubricMarks, type RubricMarksProps } from '#ui/prose/review/rubric-marks.tsx';

export function OwnMarks({ writing, ...marking }: { writing: WritingDetail } & Omit<RubricMarksProps, 'rubric'>) {
  const rubric = writing.rubric ?? writing.bareRubric;
  return rubric && <RubricMarks rubric={withQuestions(rubric)} {...marking} />;
}

/** An analysis has the model answers beneath its own, so its lines name just the questions. */
const withQuestions = (rubric: Rubric): Rubric => ({
  ...rubric,
  lines: rubric.lines.map((line, index) => (rubric.keys?.[index]?.answer ? { ...line, text: line.topic! } : line)),
});
