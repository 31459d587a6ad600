import { allowed, type Decision, denied } from '../decision.ts';

interface Candidate {
  id: string;
  demo: boolean;
  removedAt: Date | null;
  erasureRequest: { declinedAt: Date | null } | null;
}

/** Operators cannot erase themselves, so an installation always has one. */
export function mayErase(operatorId: string, account: Candidate | null): Decision {
  if (account === null) return denied('Account not found.');
  if (account.id === operatorId) return denied('Only another operator can erase your account.');
  if (account.demo) return denied('You can’t do this for a demo account.');
  return account.removedAt !== null || account.erasureRequest?.declinedAt === null
    ? allowed
    : denied('They have no open request for erasure. If they asked you in another way, remove the account first.');
}
