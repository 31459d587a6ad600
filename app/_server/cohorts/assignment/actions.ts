'use server';
/** How instructors change a cohort's course. Each action is safe to repeat, and `changeCourse` checks who may call it. */
import { scriptAction } from '#server/requests/request/script-action.ts';
import { assignmentSchema, inCourseSchema, setAssignment, setInCourse } from './set-assignment.ts';
import { setSettings, settingsSchema } from './set-settings.ts';
import { setTwelveWeeks, twelveWeeksSchema } from './twelve-weeks.ts';

export const saveAssignment = scriptAction({ schema: assignmentSchema, act: setAssignment });

/** Removes or restores it. */
export const setAssignmentInCourse = scriptAction({ schema: inCourseSchema, act: setInCourse });

export const saveCourseSettings = scriptAction({ schema: settingsSchema, act: setSettings });

export const saveTwelveWeeks = scriptAction({ schema: twelveWeeksSchema, act: setTwelveWeeks });
