/** Why a sign-on fails. Only the code travels in a URL, so neither a link nor a provider can put words on our page. */
export const problems = {
  off: 'This site doesn’t use single sign-on.',
  unreachable: 'The sign-on provider isn’t answering. Try again in a few minutes, and tell the operator if it lasts.',
  misconfigured: 'The sign-on provider doesn’t accept this site’s settings. Tell the operator.',
  stale: 'This sign-on has expired, was already used, or began in another browser. Start again.',
  denied: 'The sign-on was cancelled, or the provider doesn’t let you use this site.',
  invalid: 'The provider’s answer couldn’t be verified. Start again, and tell the operator if it happens again.',
  busy: 'Too many sign-ons came from your network. Try again in a few minutes.',
  outsider: 'This site only admits accounts of its own organisation. Use the account that it gave you.',
  unverified:
    'The provider hasn’t verified your email address, and this site needs that. Verify it there, or tell the operator.',
  removed: 'Your account here was removed. Ask the operator to restore it.',
  taken: 'This sign-on is already linked to another account here. Sign in with it, or ask the operator.',
  'someone-else': 'That isn’t the sign-on that is linked to your account. Start again with your own.',
  'not-fresh':
    'The provider didn’t confirm that you signed in just now. Start again, and tell the operator if it happens again.',
};

export type Problem = keyof typeof problems;

export const isProblem = (code: unknown): code is Problem => typeof code === 'string' && Object.hasOwn(problems, code);

/** The page that explains a problem, and keeps the way back. */
export const problemPath = (why: Problem, to = '/'): string =>
  `/sign-on/failed?${new URLSearchParams({ why, to }).toString()}`;
