import { allowed, type Decision, denied } from '../decision.ts';

/** Only a real, current account can get a new password or become an operator. */
export function mayBeEntrusted(account: { removedAt: Date | null; demo: boolean } | null): Decision {
  if (account === null) return denied('Account not found.');
  if (account.removedAt !== null) return denied('This account has been removed. Restore it first.');
  return account.demo ? denied('You can’t do this for a demo account.') : allowed;
}
