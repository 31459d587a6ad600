/** Tells the operator why a sign-on was refused. A line holds no token, and nobody's name or address. */
import { printable } from '#contract/text/printable.ts';

/**
 * In their order: beginning a sign-on, reading the provider's metadata, the provider's answer, the browser's return
 * with its cookie, exchanging the code, checking SIGN_ON_DOMAINS, confirming a person before a sensitive change, and
 * entering, creating or linking an account.
 */
export type SignOnStep =
  | 'start'
  | 'discovery'
  | 'authorisation'
  | 'return'
  | 'token'
  | 'admission'
  | 'proof'
  | 'account';

/** The names travel in a cookie. */
const namesLengthMax = 300;

/** `claims` says which claims came, if the sign-on got that far. */
export function logRefusal(step: SignOnStep, cause: string, claims = 'none'): void {
  console.warn(`sign-on: refused at ${step}. ${cause} Claims: ${claims}`);
}

/** Lists an answer's claims, with those that are nested one level down. */
export function claimNames(claims: object): string {
  const nested = Object.entries(claims).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.keys(value).map((inner) => `${name.slice(0, 20)}.${inner}`)
      : [],
  );
  return printable([...Object.keys(claims), ...nested].join(', '), namesLengthMax);
}
