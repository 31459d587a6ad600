'use server';
/** How instructors correct grades. The functions behind these check that they manage the cohort. */
import type { z } from 'zod';
import { adjustmentSchema, type TypedAdjustment } from '#contract/teaching/adjustment.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { adjust } from './adjust.ts';
import { choicesSchema, selectChoices, type Choices } from './select-choices.ts';
import { excuseSchema, undo, undoSchema, withdrawExcuse } from './undo.ts';

/** Changes nothing. */
export async function loadChoices(given: z.input<typeof choicesSchema>): Promise<Choices | Refused> {
  return answerJson({ schema: choicesSchema, act: selectChoices }, await currentCaller(), given);
}

export async function adjustGrades(given: TypedAdjustment): Promise<CohortDone> {
  return answerJson({ schema: adjustmentSchema, limit: 'adjustments', act: adjust }, await currentCaller(), given);
}

export async function undoAdjustments(given: z.input<typeof undoSchema>): Promise<CohortDone> {
  return answerJson({ schema: undoSchema, limit: 'adjustments', act: undo }, await currentCaller(), given);
}

export async function undoExcuse(given: z.input<typeof excuseSchema>): Promise<CohortDone> {
  return answerJson({ schema: excuseSchema, limit: 'adjustments', act: withdrawExcuse }, await currentCaller(), given);
}
