/** Tells a learner what an exam is worth, when it is, and how it went. Pure. */
import { saysExam } from '#content/course/exam-words.ts';
import { counted } from '#contract/text/counted.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import type { ExamGrade } from '#server/cohorts/assignment/course-progress.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import { inCohort, quotedLabel, scoreWords, stageRule } from './grade-words.ts';
import type { DateWords } from './use-date-words.ts';

export const earningRule = (byStages: boolean, hasGoals: boolean): string =>
  byStages ? `Each ${stageRule(hasGoals)}` : 'Only a pass earns points.';

/** "today, 10:00 (11:00 Berlin time)" */
export const bothTimes = ({ when, there }: DateWords): string => (there ? `${when} (${there})` : when);

/** "Exam “Midterm”", but "Exam 2" for a title that says what it is. */
export function titledExam(label: string | null, isResit = false): string {
  if (label !== null && saysExam(label)) return `${listedNames([label])}${isResit ? ' resit' : ''}`;
  return `${isResit ? 'Exam resit' : 'Exam'}${quotedLabel({ label })}`;
}

/** "Exam resit “Midterm” in Spring" */
export const examName = (grade: OwnGrade): string => titledExam(grade.label, grade.exam?.isResit) + inCohort(grade);

/** The `lead` stands out, and begins with `prefix`. */
export function examWords(
  grade: ExamGrade,
  wordsOf: (date: DateAt) => DateWords,
  prefix = `${examName(grade)}: `,
): { lead: string; rest: string } {
  const { exam } = grade;
  if (grade.exemption) return { lead: `${prefix}exempt.`, rest: 'It doesn’t count towards your total.' };
  const isSet = grade.adjustedPoints !== null;
  const worth = `${prefix}${isSet ? scoreWords(grade) : counted(grade.outOf, 'point')}, ${counted(exam.minutes, 'minute')}.`;
  if (exam.isCalledOff) return { lead: worth, rest: 'Your instructor has withdrawn its kata, so you can’t start it.' };
  const closes = bothTimes(wordsOf(exam.closes));
  switch (exam.state) {
    case 'upcoming': {
      const window = `It opens ${bothTimes(wordsOf(exam.opens))} and closes ${closes}.`;
      const earlier = exam.isResit && !exam.awaits ? `So far you have ${scoreWords(grade)}. ` : '';
      const ahead = grade.kata === null ? 'You’ll see its kata when you start.' : 'Practice earns no points.';
      return { lead: worth, rest: `${window} ${earlier}${ahead}` };
    }
    case 'due':
    case 'running':
      return { lead: worth, rest: `It is open now, and closes ${closes}.` };
    case 'missed':
      if (isSet) return { lead: `${prefix}${scoreWords(grade)}.`, rest: '' };
      return {
        lead: `${prefix}missed.`,
        rest: `It closed ${closes}. Only your instructor can give you another window.`,
      };
    case 'sat': {
      const { result, why } = resultWords(grade);
      return { lead: `${prefix}${result}.`, rest: why };
    }
  }
}

/** Gives no figure while one is awaited, because a learner would take it for their grade. */
function resultWords(grade: ExamGrade): { result: string; why: string } {
  const { exam, shares, state, adjustedPoints } = grade;
  const result = scoreWords(grade);
  if (adjustedPoints !== null) return { result, why: '' };
  if (exam.awaits === 'verdict')
    return { result: 'being judged', why: 'Your work arrived in time, and your points will appear here.' };
  if (exam.awaits === 'our-error')
    return {
      result: 'no result yet',
      why: 'The judge hit an internal error, which doesn’t count against you. Your work is kept. If this lasts, tell your instructor.',
    };
  if (exam.hasEarlierGrade)
    return { result: 'no verdict', why: `Unless it gets one, you keep your earlier ${result}.` };
  if (state === 'met') return { result, why: 'Your code passed.' };
  if (exam.byStages && shares) return { result, why: `${shares.held} of ${shares.stages} stages earned a share.` };
  return { result, why: 'No submission passed.' };
}
