'use client';
/** The points, the learner's window and what is still missing, for each of a kata's assignments. */
import { minuteMs } from '#contract/time-units.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { ExamLine } from './exam-line.tsx';
import { GradeChanges } from './grade-changes.tsx';
import {
  dueVerb,
  exemptWords,
  forAssignment,
  keyOf,
  lateRule,
  lateSum,
  markedWords,
  outlookWords,
  pointsWords,
  scoreWords,
  whyNotCounted,
} from './grade-words.ts';
import { RegradeNote } from './regrade-note.tsx';
import { TurnPage } from './turn-page.tsx';
import { useDateWords } from './use-date-words.ts';

interface GradesProps {
  grades: readonly OwnGrade[];
  /** Says "0 of 20 points", where "20 points" would read as earned. */
  afterPass?: boolean;
}

export function Grades({ grades, afterPass = false }: GradesProps) {
  if (grades.length === 0) return null;
  const turnMs = Math.min(...grades.map(nextPhaseMs));
  return (
    <section aria-label="Your points" className="note mt-4 flex-col gap-1 text-14">
      {turnMs < Infinity && <TurnPage atMs={turnMs} readMs={grades[0]!.readMs} />}
      {grades.map((grade) => (
        <div key={keyOf(grade)}>
          <GradeLine grade={grade} afterPass={afterPass} />
          <GradeChanges grade={grade} />
          <RegradeNote grade={grade} />
        </div>
      ))}
    </section>
  );
}

/** When homework next opens or closes, which changes what the page offers. */
function nextPhaseMs({ phase, opens, closes }: OwnGrade): number {
  if (phase === 'early') return opens!.atMs;
  return phase === 'open' && closes ? closes.atMs + minuteMs : Infinity;
}

/** "40 points, due today, 04:51. Any pass earns them, also in practice." */
export function GradeLine({ grade, afterPass }: { grade: OwnGrade; afterPass: boolean }) {
  if (grade.exemption) return <span className="wrap-anywhere">{exemptWords(grade)}</span>;
  if (grade.exam) return <ExamLine grade={grade} />;
  const { opens, due, closes, phase, owed, points, outOf } = grade;
  const verb = dueVerb(grade);
  return (
    <span className="wrap-anywhere">
      <b>{afterPass ? scoreWords(grade) : pointsWords(grade)}</b>
      {forAssignment(grade)}
      {phase === 'early' && <When verb="opens" date={opens!} />}
      {due && verb && <When verb={verb} date={due} />}
      {closes && owed && (closes.atMs === due?.atMs ? ', when it closes' : <When verb="closes" date={closes} />)}
      {phase === 'closed' && points < outOf && <When verb="closed" date={closes!} />}. {lateSum(grade)}{' '}
      {whyNotCounted(grade)} {markedWords(grade)} {outlookWords(grade)} {lateRule(grade)}
    </span>
  );
}

function When({ verb, date }: { verb: string; date: DateAt }) {
  const { when } = useDateWords()(date);
  return (
    <>
      , {verb} <time dateTime={new Date(date.atMs).toISOString()}>{when}</time>
    </>
  );
}
