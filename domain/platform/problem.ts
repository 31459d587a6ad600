/** Why an exchange with a platform failed. The message is fit for a page: it holds no token, and names nobody. */
import type { z } from 'zod';

export type ExchangeStep =
  | 'registration'
  | 'login'
  | 'keys'
  | 'launch'
  | 'admission'
  | 'token'
  | 'members'
  | 'columns'
  | 'score'
  | 'results';

export class PlatformProblem extends Error {
  /** The platform's HTTP status, if it refused, and how long it asked us to wait. */
  readonly answer?: { status: number; waitMs: number };

  constructor(step: ExchangeStep, cause: string, answer?: PlatformProblem['answer']) {
    super(`The ${step} step failed. ${cause}`);
    this.answer = answer;
  }
}

/** For a `catch`. It unwraps a problem from a library's error, and throws any other error on. */
export function asProblem(error: unknown): PlatformProblem {
  if (error instanceof PlatformProblem) return error;
  if (error instanceof Error && error.cause instanceof PlatformProblem) return error.cause;
  throw error;
}

/** Parses a platform's message, or throws a problem that names the faulty field. */
export function parseAt<Value>(step: ExchangeStep, schema: z.ZodType<Value>, given: unknown): Value {
  const { data, error } = schema.safeParse(given);
  if (!error) return data;
  const field = error.issues[0]!.path.map((part) => String(part).split('/').at(-1)).join('.');
  throw new PlatformProblem(step, `The platform sent no valid ${field ? `“${field}”` : 'message'}.`);
}
