'use server';
/** How instructors give other dates and resits. The functions behind these check that they manage the cohort. */
import { assignmentKeySchema } from '#contract/teaching/assignment-key.ts';
import { newWindowSchema, windowKeySchema } from '#contract/teaching/other-window.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { removeWindow, selectWindows, setWindow } from './windows.ts';

/** Changes nothing. */
export const loadWindows = scriptAction({ schema: assignmentKeySchema, act: selectWindows });

export const setOtherWindow = scriptAction({ schema: newWindowSchema, limit: 'adjustments', act: setWindow });

export const removeOtherWindow = scriptAction({ schema: windowKeySchema, limit: 'adjustments', act: removeWindow });
