/** Whom sign-on admits, and what counts as proof. */
import { dialectOf, type SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { printable } from '#contract/text/printable.ts';
import { minuteMs } from '#contract/time-units.ts';
import { allowed, type Decision, denied } from '#domain/decision.ts';
import type { WaysIn } from '../account/proof.ts';
import type { Person } from './person.ts';
import type { Problem } from './problems.ts';

/** Null if the person is within the operator's limit. A subdomain is another domain. */
export function whyNotAdmitted(
  { issuer, domains }: Pick<SignOnSettings, 'issuer' | 'domains'>,
  person: Person,
): Problem | null {
  if (person.issuer !== issuer) return 'stale';
  if (domains.length === 0 || (person.domain !== null && domains.includes(person.domain))) return null;
  return person.verified ? 'outsider' : 'unverified';
}

/** The operator's side of `whyNotAdmitted`. */
export function explainNotAdmitted({ issuer, email, domain }: Person): string {
  const dialect = dialectOf(issuer);
  if (domain !== null) return `SIGN_ON_DOMAINS doesn’t list ${printable(domain, 253)}.`;
  if (dialect === 'google') return 'SIGN_ON_DOMAINS needs the hd claim, which only a Workspace account has.';
  if (email === null) return 'SIGN_ON_DOMAINS needs a verified address, and no address came.';
  const flag = dialect === 'entra' ? 'xms_edov' : 'email_verified';
  return `The address is unverified. SIGN_ON_DOMAINS needs a single address in email, with ${flag} true.`;
}

/** Asks the provider not to reuse its session. Google knows no `login` prompt, and only offers a choice of account. */
export const freshParameters = (issuer: string): Record<string, string> =>
  dialectOf(issuer) === 'google' ? { prompt: 'select_account' } : { prompt: 'login', max_age: '0' };

/** Allows for a provider's clock, and for one that dates its tokens up to five minutes back. */
const toleranceMs = 5.5 * minuteMs;

/** The browser can drop `freshParameters` from the request, so only `auth_time` shows that they were obeyed. */
export const isFresh = (issuer: string, authTimeSeconds: number | undefined, askedAtMs: number): boolean =>
  dialectOf(issuer) === 'google' || (authTimeSeconds ?? 0) * 1000 >= askedAtMs - toleranceMs;

/** An account always keeps a way in. */
export function mayUnlink({ password }: Pick<WaysIn, 'password'>): Decision {
  if (password === 'set') return allowed;
  return denied(
    `This is your only way to sign in${password === 'unset' ? '. Set a password before you unlink it' : ', so you can’t unlink it'}.`,
  );
}
