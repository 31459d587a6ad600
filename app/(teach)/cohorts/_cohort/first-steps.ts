/** A new cohort's checklist of things to do before the first day. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { CohortRow } from '#server/cohorts/cohort/queries.ts';
import type { FirstSteps } from '#server/summaries/board/first-steps.ts';
import type { ChecklistItem } from '#ui/controls/checklist.tsx';

const firstKata = publicKatas.all[0]!;

export function listFirstSteps({ id, learners, platform }: CohortRow, steps: FirstSteps): ChecklistItem[] {
  const { timeZone, course, invited, joined, tried } = steps;
  const page = `/cohorts/${id}`;
  return [
    {
      done: true,
      title: 'Set a name and time zone',
      note: `Time zone: ${visibleText(timeZone.replaceAll('_', ' '))}.`,
      action: null,
    },
    {
      done: course !== null,
      title: 'Set the course',
      note:
        course === null
          ? 'Take the twelve-week course, or set your own points, dates and exams.'
          : `${counted(course.assignments, 'assignment')}, ${course.dated || 'none'} with dates.`,
      action: { label: 'Edit course', href: `${page}/course` },
    },
    {
      done: tried,
      title: 'Try it as a learner',
      note: tried
        ? 'You’ve seen what learners will see.'
        : 'Start a kata yourself. It doesn’t count towards this cohort’s results.',
      action: { label: 'Try a kata', href: `/katas/${firstKata.slug}` },
    },
    platform?.isOnlyWayIn
      ? {
          done: invited > 0 || learners > 0,
          title: 'Check the class list',
          note: `Learners join by a link in ${platform.name}. Add any sections before the first exam.`,
          action: { label: 'Class list', href: `${page}/people` },
        }
      : {
          done: invited > 0 || learners > 0,
          title: 'Invite people',
          note: invited > 0 ? linksNote(invited, joined) : 'Paste a list of people, or give everyone the join code.',
          action: { label: 'Invite people', href: `${page}/people` },
        },
    {
      done: false,
      title: 'Wait for the first submission',
      note: `${learners === 0 ? 'No one has joined yet' : `${counted(learners, 'learner')} joined`}. Once someone submits, you’ll see everyone’s progress here.`,
      action: null,
    },
  ];
}

const linksNote = (invited: number, joined: number): string =>
  `${counted(invited, 'person has a personal link', 'people have personal links')}. ${joined === 0 ? 'No one has' : counted(joined, 'has', 'have')} joined.`;
