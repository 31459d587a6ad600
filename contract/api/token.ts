/** Personal tokens, as Settings, the API and the commands know them. */

/** `read` sees what its owner sees, and changes nothing. `practise` submits practice, and sees only its owner's work. */
export const usualScopes = ['practise', 'read'] as const;

/** `push` uploads katas to the cohorts that its owner leads. It lives in CI, so it sees nobody's work. */
export const scopes = [...usualScopes, 'push'] as const;
export type Scope = (typeof scopes)[number];

/** Lets people and secret scanners recognise a token. */
export const tokenPrefix = 'qdojo_';

/** 32 random bytes follow the prefix. They are hexadecimal, so that a double click selects the whole token. */
export const isToken = (text: string): boolean => new RegExp(`^${tokenPrefix}[0-9a-f]{64}$`).test(text);

export const lifetimesDays = [7, 30, 90, 365] as const;

/** Per account. */
export const tokensMax = 20;
