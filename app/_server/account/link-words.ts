/** What a user reads when their password link does not work. */
import type { PasswordLinkState } from '../../../records/account/password-link.ts';

type Shut = Exclude<PasswordLinkState['kind'], 'open'>;

export const shutLinkWords: Record<Shut, { what: string; advice: string }> = {
  used: {
    what: 'This link has already been used',
    advice: 'Sign in with your new password, or ask the operator for a new link.',
  },
  replaced: { what: 'A newer link has replaced this one', advice: 'Use the most recent link from the operator.' },
  expired: { what: 'This link has expired', advice: 'Ask the operator for a new one.' },
  unknown: {
    what: 'This link isn’t valid',
    advice: 'Check that you copied the whole link, or ask the operator for a new one.',
  },
};
