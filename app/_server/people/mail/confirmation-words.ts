/** What a user reads when a confirmation link has nothing more for them to do. */
import type { ConfirmationState } from '#domain/mail/confirmation.ts';

export const confirmationWords: Record<Exclude<ConfirmationState, 'open'>, { what: string; advice: string }> = {
  confirmed: { what: 'Your address is confirmed', advice: 'You can choose in Settings whether we email you notices.' },
  expired: { what: 'This link has expired', advice: 'Send yourself a new one from Settings.' },
  moved: { what: 'This link is for your earlier address', advice: 'Confirm your current address from Settings.' },
  unknown: {
    what: 'This link isn’t valid for this account',
    advice: 'Sign in to the account that it was sent for, or send yourself a new one from Settings.',
  },
};
