'use server';
/** Reads and sets a learner's extra time. Both check that the actor manages the cohort. */
import { scriptAction } from '#server/requests/request/script-action.ts';
import { extraTimeSchema, learnerSchema, selectExtraTime, setExtraTime } from './extra-time.ts';

export const loadExtraTime = scriptAction({ schema: learnerSchema, act: selectExtraTime });

export const saveExtraTime = scriptAction({ schema: extraTimeSchema, act: setExtraTime });
