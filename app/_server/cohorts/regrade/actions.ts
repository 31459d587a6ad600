'use server';
/** An assignment's regrade. `holdAssignment` checks who may call each action. */
import { scriptAction } from '#server/requests/request/script-action.ts';
import { decideRegrade, decisionSchema, startRegrade, startSchema } from './regrade.ts';

export const startAssignmentRegrade = scriptAction({ schema: startSchema, act: startRegrade });

export const decideAssignmentRegrade = scriptAction({ schema: decisionSchema, act: decideRegrade });
