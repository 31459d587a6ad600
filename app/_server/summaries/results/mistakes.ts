/** Groups the learners who lack points in an assignment by what cost them those points. Pure. */
import type { Grade } from '#content/course/grade.ts';
import { roundPoints } from '#content/course/points.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import type { Deciding } from '#domain/work/standing/verdicts.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
import { isAbsent } from './distribution.ts';

export interface Result {
  /** The account's id. */
  id: string;
  name: string;
  grade: Grade;
  deciding?: Deciding | undefined;
}

export interface Mistake {
  /** Null if no rule is to blame. */
  rule: string | null;
  /** Code is in backticks. */
  title: string;
  /** The points that its learners lack between them. */
  lost: number;
  learners: readonly Result[];
}

const otherTitles = {
  absent: 'Absent',
  early: 'Started before it opened',
  'after-close': 'Submitted after it closed',
  adjusted: 'Points lowered by an instructor',
  marks: 'Marks on written work',
  writing: 'Only writing is missing',
  'another-pass': 'Passed, but another pass is needed',
  unsubmitted: 'No judged submission in time',
  'no-rule': 'Unfinished, or stopped by an error',
};

type Cause = { rule: string } | keyof typeof otherTitles;

/** Takes those who lack points. The costliest mistake comes first, and each keeps its learners in the given order. */
export function mistakesOf(lacking: readonly Result[], titleOf: TitleOfRule): Mistake[] {
  return [...Map.groupBy(lacking, (result) => JSON.stringify(causeOf(result))).values()]
    .map((learners): Mistake => {
      const cause = causeOf(learners[0]!);
      const lost = roundPoints(learners.reduce((sum, { grade }) => sum + grade.outOf - grade.points, 0));
      if (typeof cause === 'string') return { rule: null, title: otherTitles[cause], lost, learners };
      const language = commonestLanguage(learners.map(({ deciding }) => deciding!.language));
      return { rule: cause.rule, title: titleOf(learners[0]!.grade.kata, cause.rule, language), lost, learners };
    })
    .toSorted((one, other) => other.lost - one.lost);
}

function causeOf({ grade, deciding }: Result): Cause {
  const { exam, outside, state, missing } = grade;
  if (isAbsent(grade)) return 'absent';
  if (outside) return outside;
  if (grade.marked && state !== 'open' && grade.points >= grade.earned) return 'marks';
  if (state === 'met') return 'adjusted';
  if (!exam && !missing.includes('pass')) return missing.includes('from-memory') ? 'another-pass' : 'writing';
  if (deciding === undefined) return 'unsubmitted';
  if (deciding.rule !== null) return { rule: deciding.rule };
  return deciding.passed ? 'another-pass' : 'no-rule';
}
