/** A learner's points, dates and lateness in each kata that their cohort has set. */
import { totalOf } from '#content/course/points.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import type { LearnerPlace } from '#server/cohort/learner-place.ts';
import { wallAt } from '#domain/cohort/moment-of.ts';
import { titleOf, type Grade } from '#content/course/grade.ts';
import type { LearnerGrades } from '#server/gradebook/learner-grades.ts';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';

const states: Record<Grade['state'], { glyph: RequirementState; word: string }> = {
  met: { glyph: 'met', word: 'Met' },
  'in-review': { glyph: 'in-review', word: 'In review' },
  returned: { glyph: 'partly', word: 'Text returned' },
  'no-sentence': { glyph: 'partly', word: 'Explanation missing' },
  open: { glyph: 'open', word: 'Not met' },
};

interface CoursePanelProps {
  place: LearnerPlace;
  course: LearnerGrades;
  nowMs: number;
}

export function CoursePanel({ place, course: { grades, zone }, nowMs }: CoursePanelProps) {
  const outOf = grades.flatMap(({ outOf: points }) => (points === null ? [] : { points }));
  const when = (ms: number) => wallWords(wallAt(ms, zone), wallAt(nowMs, zone));
  return (
    <section aria-labelledby="course">
      <div className="side-head">
        <h2 id="course">Course</h2>
        {outOf.length > 0 && (
          <span className="num text-13">
            <b>{totalOf(grades)}</b> <span className="text-ink-3">of {totalOf(outOf)} points</span>
          </span>
        )}
      </div>
      <ul className="lines">
        {grades.map((grade) => (
          <GradeLine key={grade.kata} {...{ grade, place, when }} />
        ))}
      </ul>
      {grades.some(({ dueMs, submittedMs }) => (dueMs ?? submittedMs) !== null) && (
        <p className="text-12 text-ink-3">Times are {placeOf(zone)}.</p>
      )}
    </section>
  );
}

interface GradeLineProps {
  grade: LearnerGrades['grades'][number];
  place: LearnerPlace;
  when: (ms: number) => string;
}

function GradeLine({ grade, when }: GradeLineProps) {
  const { state, points, outOf, dueMs, submittedMs } = grade;
  const { glyph, word } = states[state];
  return (
    <li>
      <span className="mt-0.5 flex">
        <RequirementGlyph state={glyph} />
      </span>
      <div className="min-w-0 grow">
        <p className="flex justify-between gap-2">
          {titleOf(grade)}
          {outOf !== null && (
            <span className="num whitespace-nowrap">
              {points} <span className="text-ink-3">of {outOf}</span>
            </span>
          )}
        </p>
        <div className="my-0.5 flex justify-between gap-2 text-12">
          <p>
            <span className={`mr-1 ${state === 'met' ? 'text-ai' : 'text-ink-2'}`}>{word}</span>{' '}
            <LateTag grade={grade} />
          </p>
        </div>
        {dueMs !== null && <p className="text-12 text-ink-3">Due {when(dueMs)}</p>}
        {submittedMs !== null && <p className="text-12 text-ink-3">Submitted {when(submittedMs)}</p>}
      </div>
    </li>
  );
}

function LateTag({ grade: { excused, lateness } }: { grade: Grade }) {
  if (excused) return <span className="tag">Excused</span>;
  if (lateness === 'not-late') return null;
  return <span className="tag tag-ochre font-medium">{lateness === 'overdue' ? 'Overdue' : 'Late'}</span>;
}
