'use server';
/** How instructors give other windows and resits. The functions behind these check that they manage the cohort. */
import {
  examSchema,
  newWindowSchema,
  windowKeySchema,
  type ExamKey,
  type NewWindow,
  type WindowKey,
} from '#contract/teaching/exam-window.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { removeWindow, setWindow } from './change-window.ts';
import { selectWindows, type Windows } from './select-windows.ts';

/** Changes nothing. */
export async function loadWindows(given: ExamKey): Promise<Windows | Refused> {
  return answerJson({ schema: examSchema, act: selectWindows }, await currentCaller(), given);
}

export async function setExamWindow(given: NewWindow): Promise<CohortDone> {
  return answerJson({ schema: newWindowSchema, limit: 'adjustments', act: setWindow }, await currentCaller(), given);
}

export async function removeExamWindow(given: WindowKey): Promise<CohortDone> {
  return answerJson({ schema: windowKeySchema, limit: 'adjustments', act: removeWindow }, await currentCaller(), given);
}
