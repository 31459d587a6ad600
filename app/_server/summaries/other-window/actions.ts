'use server';
/** How instructors give other dates and resits. The functions behind these check that they manage the cohort. */
import type { z } from 'zod';
import { assignmentKeySchema, type AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { newWindowSchema, windowKeySchema, type WindowKey } from '#contract/teaching/other-window.ts';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { removeWindow, setWindow, type WindowChanged } from './change-window.ts';
import { selectWindows, type Windows } from './select-windows.ts';

/** Changes nothing. */
export async function loadWindows(given: AssignmentKey): Promise<Windows | Refused> {
  return answerJson({ schema: assignmentKeySchema, act: selectWindows }, await currentCaller(), given);
}

export async function setOtherWindow(given: z.input<typeof newWindowSchema>): Promise<WindowChanged> {
  return answerJson({ schema: newWindowSchema, limit: 'adjustments', act: setWindow }, await currentCaller(), given);
}

export async function removeOtherWindow(given: WindowKey): Promise<WindowChanged> {
  return answerJson({ schema: windowKeySchema, limit: 'adjustments', act: removeWindow }, await currentCaller(), given);
}
