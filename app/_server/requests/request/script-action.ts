import type { z } from 'zod';
import type { Refused } from '#server/refusal.ts';
import { currentCaller } from '../session/session.ts';
import { answerJson, type JsonSteps } from './json-action.ts';

/** Builds a server action that a page's script calls. It is apart from `answerJson`, which must not load Next. */
export function scriptAction<Given, Input, Subject, Answer>(
  steps: JsonSteps<Input, Subject, Answer> & { schema: z.ZodType<Input, Given> },
): (given: Given) => Promise<Answer | Refused> {
  return async (given) => answerJson<Input, Subject, Answer>(steps, await currentCaller(), given);
}
