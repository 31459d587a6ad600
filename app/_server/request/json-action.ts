/**
 * Answers a server action that a page's script calls. Every refusal is a value, even for a signed-out user: a redirect
 * would lose the work on the page.
 */
import { bodyTooLarge } from '#contract/access/body-limits.ts';
import type { Actor } from '../session/actor.ts';
import { runSteps, type Steps } from './action-steps.ts';
import { isInflated } from './inflated.ts';
import { refused, signedOut, type Refused } from '../refusal.ts';

interface JsonSteps<Input, Subject, Answer> extends Steps<Input, Actor, Subject, Answer> {
  /** The message for any input that the schema rejects. By default, the schema's own first message. */
  invalid?: string;
  /** Replaces the usual refusal for a signed-out user. */
  signedOut?: NoInfer<Answer> | Refused;
  /** Tells a user that they are signed out even if their input is also invalid. By default, the input comes first. */
  signedOutFirst?: true;
}

/** Runs `steps` on `given`, which may be anything. `actor` is null if nobody is signed in. */
export async function answerJson<Input, Subject, Answer>(
  steps: JsonSteps<Input, Subject, Answer>,
  actor: Actor | null,
  given: unknown,
): Promise<Answer | Refused> {
  if (actor === null && steps.signedOutFirst) return steps.signedOut ?? signedOut;
  if (isInflated(given)) return refused(bodyTooLarge);
  return runSteps(steps, {
    given,
    who: () => actor,
    invalid: (issue) => refused(steps.invalid ?? issue.message),
    signedOut: steps.signedOut,
  });
}
