'use server';
/** How instructors correct grades. The functions behind these check that they manage the cohort. */
import { adjustmentSchema } from '#contract/teaching/adjustment.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { adjust, excuseSchema, undo, undoSchema, withdrawExcuse } from './adjust.ts';
import { choicesSchema, selectChoices } from './select-choices.ts';

/** Changes nothing. */
export const loadChoices = scriptAction({ schema: choicesSchema, act: selectChoices });

export const adjustGrades = scriptAction({ schema: adjustmentSchema, limit: 'adjustments', act: adjust });

export const undoAdjustments = scriptAction({ schema: undoSchema, limit: 'adjustments', act: undo });

export const undoExcuse = scriptAction({ schema: excuseSchema, limit: 'adjustments', act: withdrawExcuse });
