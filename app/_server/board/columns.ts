/** The columns of a cohort's board. Pure. */
import { variants } from '#content/catalogue.ts';
import { hasPoints } from '#content/course/course.ts';
import { kataOf, type Syllabus } from '#content/course/syllabus.ts';
import { momentOf } from '../cohort/moment-of.ts';
import type { BoardColumn } from './board.ts';

/** As many as fit beside the names. */
const columnsMax = 5;

/** In the order of a learner's `standings` (content/course/measure.ts). `zone` is the one that the dates are in. */
export function columnsOf({ course, requirements, optional }: Syllabus, zone: string): BoardColumn[] {
  const all = [...requirements, ...optional];
  return all.map((requirement, index) => {
    const kata = kataOf(requirement);
    const set = course.katas.find((one) => one.kata === kata);
    const isApart = variants.some(({ slug }) => slug === kata) && all.length > columnsMax;
    return {
      ...requirement.column,
      hint: requirement.title,
      set: isApart ? 'variants' : 'standard',
      counts: index < requirements.length,
      due: set?.due ? { wall: set.due, atMs: momentOf(set.due, zone, 'due') } : null,
      points: set && hasPoints(course) ? set.points : null,
    };
  });
}
