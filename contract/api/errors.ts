/** The one shape in which the API refuses or fails. The site's front uses it too, for requests that it turns away. */
import { z } from 'zod';

export const apiRoot = '/api/v1';

/** Each code's HTTP status. */
export const errorStatuses = {
  invalid: 400,
  unauthenticated: 401,
  'wrong-scope': 403,
  'in-exam': 403,
  'not-allowed': 403,
  'not-found': 404,
  'wrong-method': 405,
  'attempt-open': 409,
  locked: 409,
  archived: 409,
  'too-large': 413,
  'not-json': 415,
  'not-offered': 422,
  'key-reused': 422,
  'bad-folder': 422,
  'rate-limited': 429,
  'over-quota': 429,
  unavailable: 503,
} as const;
export type ErrorCode = keyof typeof errorStatuses;

export const errorSchema = z.object({
  error: z.object({
    code: z.string().describe('For programs. Later releases may add codes.'),
    message: z.string().describe('For people. Its wording may change.'),
    problems: z.array(z.string()).optional().describe('With `bad-folder`: each mistake in the kata’s folder.'),
  }),
});

export const errorBody = (code: ErrorCode, message: string, problems?: string[]): z.infer<typeof errorSchema> => ({
  error: { code, message, ...(problems && { problems }) },
});
