/** Refusals as values, and the sentences that more than one feature refuses with. */
import { refused } from '#contract/text/refused.ts';

export { type Refused, refused } from '#contract/text/refused.ts';

/** Sends the user to another tab, because leaving this page would lose their unsent work. */
export const signedOut = refused('You’re signed out. Sign in from another tab, then try again here.');

/** The body of a route's 401 response. */
export const signInFirst = 'Sign in first.';

/** For a page that submits an older revision of a standalone draft than the server has. */
export const changedElsewhere = refused('Your work was changed elsewhere. Check the newer version, then submit again.');

export const operatorsOnly = 'Only an operator can do this.';

/** Also the answer for something that exists but is hidden from the actor, so that a refusal does not reveal it. */
export const missing = {
  attempt: 'Attempt not found.',
  cohort: 'Cohort not found.',
  incident: 'Incident not found.',
  invitation: 'Invitation not found.',
  kata: 'Kata not found.',
  record: 'Record not found.',
  writing: 'Written work not found.',
};
