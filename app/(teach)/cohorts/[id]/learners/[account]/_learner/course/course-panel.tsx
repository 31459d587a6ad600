/** A learner's points in each assignment, and what they rest on. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { OtherDatesButton } from '#app/(teach)/cohorts/_windows/other-dates-button.tsx';
import { examWords } from '#content/course/exam-words.ts';
import type { Grade } from '#content/course/grade.ts';
import { lateSumWords } from '#content/course/late-words.ts';
import { possibleIn, totalOf } from '#content/course/points.ts';
import { missingWords } from '#content/standing/missing-words.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { Link } from '#ui/controls/link.tsx';
import { RequirementGlyph } from '#ui/standing/requirement-state.tsx';
import { Adjustments } from './adjustments.tsx';
import { DateLines, EffortLine, SharesLine } from './grade-facts.tsx';

const states: Record<Grade['state'], { glyph: RequirementState; word: string }> = {
  met: { glyph: 'met', word: 'Met' },
  'in-review': { glyph: 'in-review', word: 'In review' },
  returned: { glyph: 'partly', word: 'Text returned' },
  'no-sentence': { glyph: 'partly', word: 'Partly met' },
  open: { glyph: 'open', word: 'Not met' },
};

const lateWords: Partial<Record<Grade['lateness'], string>> = { overdue: 'Overdue', late: 'Late' };

const outsideWords: Record<NonNullable<Grade['outside']>, string> = {
  early: 'Work that began before the opening doesn’t count',
  'after-close': 'Work that was submitted after the close doesn’t count',
};

interface CoursePanelProps {
  place: LearnerPlace;
  grades: readonly Grade[];
  zone: string;
  /** Those that the reader may open. Points can rest on another, such as a former learner's from before they joined. */
  submissions: readonly SubmissionItem[];
  /** The katas that the reader is attempting from memory. */
  hidden: readonly string[];
  nowMs: number;
}

export function CoursePanel({ grades, zone, nowMs, ...setting }: CoursePanelProps) {
  const when = (ms: number) => wallWords(wallAt(ms, zone), wallAt(nowMs, zone));
  const total = (
    <span className="num text-13" aria-live="polite" aria-atomic>
      <b>{totalOf(grades)}</b> <span className="text-ink-3">of {counted(possibleIn(grades), 'point')}</span>
    </span>
  );
  return (
    <Panel id="course" title="Course" note={total} tabIndex={-1} className="outline-none">
      <ul className="lines">
        {/* Keys reach the browser, and an id such as `raft-election--2` would betray an exam on that kata. */}
        {grades.map((grade) => (
          <GradeLine key={grade.title} grade={grade} when={when} {...setting} />
        ))}
      </ul>
      {grades.some(
        ({ opensMs, dueMs, submittedMs, adjusted }) => (opensMs ?? dueMs ?? submittedMs) !== null || adjusted !== 'no',
      ) && <p className="text-12 text-ink-3">Times are {placeOf(zone)}.</p>}
    </Panel>
  );
}

interface GradeLineProps extends Pick<CoursePanelProps, 'place' | 'submissions' | 'hidden'> {
  grade: Grade;
  when: (ms: number) => string;
}

function GradeLine({ grade, place, submissions, hidden, when }: GradeLineProps) {
  const { state, points, outOf, missing, shares, marked, outside, submittedMs, lateness, exam, pending } = grade;
  const { glyph, word } = states[state];
  const title = visibleText(grade.title);
  const adjustments = (
    <Adjustments grade={grade} withReasons={!hidden.includes(grade.kata)} place={place} when={when} />
  );
  if (grade.exempt)
    return (
      <li>
        <div className="grid min-w-0 grow grid-cols-1 gap-0.5 text-12">
          <bdi className="text-13 wrap-anywhere">{title}</bdi>
          {adjustments}
        </div>
      </li>
    );
  return (
    <li>
      <span className="mt-0.5 flex">
        <RequirementGlyph state={glyph} />
      </span>
      <div className="grid min-w-0 grow grid-cols-1 gap-0.5 text-12">
        <p className="flex justify-between gap-2 text-13">
          <bdi className="min-w-0 wrap-anywhere">{title}</bdi>
          <span className="num whitespace-nowrap">
            <b>{exam && pending && points === 0 ? '–' : points}</b> <span className="text-ink-3">of {outOf}</span>
          </span>
        </p>
        <p>
          <span className={`mr-1 ${state === 'met' ? 'text-ai' : 'text-ink-2'}`}>
            {exam ? `Exam: ${examWords(exam, grade)}` : word}
          </span>{' '}
          {lateWords[lateness] && <span className="tag tag-ochre font-medium">{lateWords[lateness]}</span>}
        </p>
        {!exam && pending && <p className="text-ink-2">A submission has no verdict yet, and may earn more</p>}
        {exam?.attempt && !place.own && (
          <p className="print:hidden">
            <Link href={`${roomAddress(place.cohort.id, grade.assignment)}/${place.id}`}>Mark the exam</Link>
          </p>
        )}
        {shares && grade.earned > 0 && state !== 'met' && <SharesLine shares={shares} submissions={submissions} />}
        {marked && marked.texts.length > 0 && (
          <p className="text-ink-2">
            Written work: {marked.met} of {marked.lines} marks
          </p>
        )}
        {grade.late?.gained ? <p className="text-ink-2">{lateSumWords(grade.late)}</p> : null}
        {grade.regraded && <p className="text-ink-2">Regraded from {counted(grade.regraded.from, 'point')}</p>}
        {missing.length > 0 && <p className="text-ink-3">Missing: {missingWords(grade)}</p>}
        {outside && <p className="text-ochre">{outsideWords[outside]}</p>}
        <DateLines grade={grade} when={when} />
        {submittedMs !== null && <p className="text-ink-3">Submitted {when(submittedMs)}</p>}
        <EffortLine grade={grade} submissions={submissions} />
        {adjustments}
        {!place.own && !(exam && place.leftAt) && (
          <OtherDatesButton
            cohort={place.cohort.id}
            assignment={grade.assignment}
            account={place.id}
            look="ghost"
            className="-ml-2 justify-self-start px-2 text-12 text-ai print:hidden"
            aria-label={`Other dates for ${title}`}
          />
        )}
      </div>
    </li>
  );
}
