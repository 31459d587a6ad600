/** The links that lead to the provider. They are links, because our policy stops a form from leaving the site. */

/**
 * `enter` signs in, and `switch` does so without reusing the provider's session. `link` leads to the form that links an
 * account. `prove` confirms the signed-in user.
 */
export const purposes = ['enter', 'switch', 'link', 'prove'] as const;
export type Purpose = (typeof purposes)[number];

/** `to` is the way back. `reset` is a reset link's token, which stands in for the password of the account to link. */
export const signOnPath = (purpose: Purpose, to: string, reset?: string): string =>
  `/sign-on?${new URLSearchParams({ for: purpose, to, ...(reset && { reset }) }).toString()}`;
