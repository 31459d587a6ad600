/** How a platform's links and columns name an assignment. Learners can read both, so neither reveals a kata. Pure. */
import { createHmac } from 'node:crypto';
import { byKata, type Assignment, type Course } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { namesKata } from '#content/course/exam-words.ts';
import type { Cohort, OtherWindow } from '#prisma/generated/client.ts';

export interface AssignmentLink {
  assignment: Assignment;
  /** The same in every copy of the cohort, and different in any other. */
  key: string;
  title: string;
  /** The column's maximum. Above 100, Moodle silently makes a column that shows no scores. */
  points: number;
  /** Whether some learners may not know its kata until it opens, or they start it. */
  isHidden: boolean;
}

/** By date, because the course's own order follows its katas. Titles need the other windows that have `openings`. */
export function linksOf(course: Course, cohort: Cohort, openings: OtherWindow[] = []): AssignmentLink[] {
  const sorted = course.assignments.toSorted((one, other) => byDate(one, other) || byKata(one, other));
  return sorted.map((assignment) => {
    const { id, kata, definition, supervised, title } = assignment;
    // An own kata gets a new slug in a copy, but keeps its name.
    const lasting = definition.own ? `own ${definition.own.name} ${id.slice(kata.length)}` : id;
    // Today's date does not count, because next term's copy of the link has the same title.
    const opens = assignment.opensMs !== null || openings.some((one) => one.assignment === id);
    const isHidden = supervised ? !assignment.examNamed : Boolean(definition.own) && opens;
    const place = sorted.filter((one) => one.supervised === supervised).indexOf(assignment) + 1;
    return {
      assignment,
      isHidden,
      points: Math.min(assignment.points, 100),
      key: createHmac('sha256', cohort.linkSecret).update(lasting).digest('hex').slice(0, 24),
      title: isHidden && namesKata(title, definition) ? `${supervised ? 'Exam' : 'Homework'} ${place}` : title,
    };
  });
}
