'use server';
/** How instructors change a cohort's course. Each action is safe to repeat, and `changeCourse` checks who may call it. */
import type { z } from 'zod';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import type { Edited } from './edit-course.ts';
import { assignmentSchema, setAssignment } from './set-assignment.ts';
import { inCourseSchema, setInCourse } from './set-in-course.ts';
import { setSettings, settingsSchema } from './set-settings.ts';

export async function saveAssignment(given: z.input<typeof assignmentSchema>): Promise<Edited> {
  return answerJson({ schema: assignmentSchema, act: setAssignment }, await currentCaller(), given);
}

/** Removes or restores it. */
export async function setAssignmentInCourse(given: z.input<typeof inCourseSchema>): Promise<Edited> {
  return answerJson({ schema: inCourseSchema, act: setInCourse }, await currentCaller(), given);
}

export async function saveCourseSettings(given: z.input<typeof settingsSchema>): Promise<Edited> {
  return answerJson({ schema: settingsSchema, act: setSettings }, await currentCaller(), given);
}
