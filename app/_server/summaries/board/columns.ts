/** The board's columns: one per assignment. Pure. */
import { isFirstOfKata, type Course } from '#content/course/course.ts';
import { isNeeded } from '#content/course/requirements.ts';
import { resultsAddress } from './results-address.ts';
import { roomAddress } from '../room/address.ts';
import type { BoardColumn } from './board.ts';

export const columnsOf = (cohortId: string, course: Course): BoardColumn[] =>
  course.assignments.map((assignment) => {
    const { id, kata, title, points, supervised, due, closes, dueMs, closesMs } = assignment;
    const { requirement, shortTitle, title: kataTitle } = assignment.definition;
    const usual = requirement?.column ?? { id: kata, title: shortTitle };
    const wall = due ?? closes;
    return {
      id: isFirstOfKata(assignment) ? usual.id : id,
      title: title === kataTitle ? usual.title : title,
      hint: title,
      counts: isNeeded(assignment, course),
      results: resultsAddress(cohortId, id),
      ...(supervised && { room: roomAddress(cohortId, id) }),
      due: wall === null ? null : { wall, atMs: (dueMs ?? closesMs)! },
      points,
    };
  });
