'use server';
/** How instructors release an exam. */
import { newReleaseSchema } from '#contract/teaching/release.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { release } from './release.ts';

export const releaseExam = scriptAction({ schema: newReleaseSchema, limit: 'adjustments', act: release });
