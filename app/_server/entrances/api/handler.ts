/** What the code behind an operation gets and gives. */
import type { z } from 'zod';
import { errorBody, type ErrorCode, errorStatuses } from '#contract/api/errors.ts';
import type { OperationName, operations } from '#contract/api/operations.ts';
import type { Bearer } from '#server/people/token/bearer.ts';
import { tryAgainIn } from '#server/requests/limit/in-words.ts';
import type { Limiter } from '#server/requests/limit/limiter.ts';
import { json } from '#server/requests/request/answers.ts';

type Part<Name extends OperationName, Key extends string, Otherwise = unknown> =
  (typeof operations)[Name] extends Record<Key, infer Schema extends z.ZodType> ? z.output<Schema> : Otherwise;

/** Gets the path's parameters, the query and the body as one object. A `Response` is a failure or a file. */
export type Handler<Name extends OperationName> = (
  bearer: Bearer & { token: { scope: (typeof operations)[Name]['scopes'][number] } },
  input: Part<Name, 'params'> & Part<Name, 'query'> & Part<Name, 'body'>,
) => Promise<Part<Name, 'answer', never> | Response>;

export function failure(code: ErrorCode, message: string, headers: Record<string, string> = {}): Response {
  const response = json(errorStatuses[code], errorBody(code, message));
  for (const [name, value] of Object.entries(headers)) response.headers.set(name, value);
  return response;
}

/** A failure that will pass within `waitMs`. */
export const tryLater = (code: ErrorCode, reason: string, waitMs: number): Response =>
  failure(code, `${reason} ${tryAgainIn(waitMs)}.`, { 'Retry-After': String(Math.max(1, Math.ceil(waitMs / 1000))) });

/** Counts one try per account, so that more tokens buy no more tries. Null if the limit allows it. */
export async function failureOfLimit(limiter: Limiter, accountId: string, what: string): Promise<Response | null> {
  const taken = await limiter.take(accountId);
  return taken.kind === 'taken' ? null : tryLater('rate-limited', `Too many ${what}.`, taken.retryInMs);
}

export const timeOf = (ms: number | null): string | null => (ms === null ? null : new Date(ms).toISOString());
