/**
 * Answers a page's script, through a server action or a route. Every refusal is a value, even for a signed-out user: a
 * redirect would lose the work on the page.
 */
import { bodyTooLarge, rosterLimit } from '#contract/access/body-limits.ts';
import { refused, signedOut, type Refused } from '#server/refusal.ts';
import type { Actor } from '../session/actor.ts';
import { isActor, type Caller } from '../session/caller.ts';
import { runSteps, type Steps } from './action-steps.ts';

export interface JsonSteps<Input, Subject, Answer> extends Steps<Input, Actor, Subject, Answer> {
  /** The message for any input that the schema rejects. By default, the schema's own first message. */
  invalid?: string;
  /** Replaces the usual refusal for a signed-out user. */
  signedOut?: NoInfer<Answer> | Refused;
  /** Tells a user that they are signed out even if their input is also invalid. By default, the input comes first. */
  signedOutFirst?: true;
}

/** Runs `steps` on `given`, which may be anything. */
export async function answerJson<Input, Subject, Answer>(
  steps: JsonSteps<Input, Subject, Answer>,
  caller: Caller,
  given: unknown,
): Promise<Answer | Refused> {
  if (caller !== null && !isActor(caller)) return caller;
  if (caller === null && steps.signedOutFirst) return steps.signedOut ?? signedOut;
  if (isInflated(given)) return refused(bodyTooLarge);
  return runSteps(steps, {
    given,
    who: () => caller,
    invalid: (issue) => refused(steps.invalid ?? issue.message),
    signedOut: steps.signedOut,
  });
}

/**
 * Whether `given`, written out in full, is more than any page may send. React's encoding lets a request name one value
 * many times, so a small body can decode to a huge or circular one. A schema would then check every mention.
 */
function isInflated(given: unknown): boolean {
  const values = [given];
  let characters = 0;
  for (const value of values) {
    if (typeof value === 'string') characters += value.length;
    else if (typeof value === 'object' && value !== null)
      for (const [key, inner] of Object.entries(value)) {
        characters += key.length;
        values.push(inner);
      }
    if (characters > rosterLimit.bytes || values.length > rosterLimit.values) return true;
  }
  return false;
}
