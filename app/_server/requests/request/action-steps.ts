/**
 * The steps of every server action: parse → actor → find → policy → limit → act. The first step that refuses ends the
 * action. Actions use this through form-action.ts or json-action.ts.
 */
import type { z } from 'zod';
import type { Decision } from '#domain/decision.ts';
import { refused, signedOut, type Refused } from '#server/refusal.ts';
import { overLimit, type LimitName } from '../limit/over-limit.ts';
import type { Actor, Visitor } from '../session/actor.ts';

type Awaitable<Value> = Value | Promise<Value>;

/** What an action declares about itself. */
export interface Steps<Input, Who, Subject, Answer> {
  schema: z.ZodType<Input>;
  /** Looks up what the action is about, for `may` and `act`. If there is nothing, the action refuses with `orSay`. */
  find?: { subject: (who: Who, input: Input) => Awaitable<Subject | null | undefined>; orSay: string };
  /** A policy that depends on locked rows belongs in `act` instead, inside the transaction. */
  may?: (who: Who, input: Input, subject: Subject) => Awaitable<Decision>;
  /** Counts per account, or per network address for a visitor. It follows `may`, so a denied request costs no try. */
  limit?: LimitName;
  act: (who: Who, input: Input, subject: Subject) => Promise<Answer>;
}

/** What differs between a form and a JSON call. */
interface Call<Who, Answer> {
  given: unknown;
  /** Resolves to null if the action needs an account and nobody is signed in. */
  who: () => Awaitable<Who | null>;
  /** Builds the answer from the first problem that the schema found. */
  invalid: (issue: z.core.$ZodIssue) => Answer | Refused;
  /** Replaces the usual refusal for a signed-out user. */
  signedOut?: Answer | Refused;
}

/** Runs an action's steps for one call. Returns the first refusal, or else the answer of `act`. */
export async function runSteps<Input, Who extends Actor | Visitor, Subject, Answer>(
  { schema, find, may, limit, act }: Steps<Input, Who, Subject, Answer>,
  call: Call<Who, Answer>,
): Promise<Answer | Refused> {
  const parsed = schema.safeParse(call.given);
  if (!parsed.success) return call.invalid(parsed.error.issues[0]!);
  const input = parsed.data;

  const who = await call.who();
  if (who === null) return call.signedOut ?? signedOut;

  // Without `find`, nothing infers a type for Subject, so `may` and `act` cannot use it.
  const subject = (await find?.subject(who, input)) as Subject;
  if (find !== undefined && (subject === null || subject === undefined)) return refused(find.orSay);

  const decision = await may?.(who, input, subject);
  if (decision?.kind === 'denied') return refused(decision.message);

  const refusal = limit === undefined ? null : await overLimit(limit, limitKey(who));
  return refusal ?? act(who, input, subject);
}

const limitKey = (who: Actor | Visitor): string => ('id' in who ? who.id : who.address);
