/**
 * Takes requests for a password link, and words the advice on getting one. A request's answer depends on the settings
 * alone, so it tells nothing about an account.
 */
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import type { ShutLink } from '#domain/account/password-link.ts';
import { now } from '#domain/clock.ts';
import { queuePasswordLink } from '#domain/mail/outbox.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

/**
 * The operator sees the request on the People page, until a link has been mailed. It runs the same statements whether
 * or not an account has this email. A repeated request updates the time, because an earlier link may have been lost.
 */
export const requestPassword = (database: PrismaClient, email: string): Promise<void> =>
  database.$transaction(async (transaction) => {
    await transaction.account.updateMany({
      where: { email, removedAt: null, demo: false },
      data: { passwordAskedAt: now() },
    });
    await queuePasswordLink(transaction, email, { onlyOperators: passwordsAreOff() });
  });

/** Whether people other than operators can have a link mailed. */
export const mailsLinks = (): boolean => mailIsOn() && !passwordsAreOff();

/** What a person reads before and after asking for a link. */
export function requestWords(): { before: string; after: string } {
  if (mailsLinks())
    return {
      before: 'If you’ve confirmed your address, we’ll email you a link to reset it.',
      after:
        'If an account has confirmed this address, a link is on its way. If none arrives in a few minutes, check your spam folder, then ask the site’s operator for one.',
    };
  return {
    before: passwordsAreOff()
      ? 'This site uses single sign-on. If you had a password here, the operator can give you a link to your account.'
      : 'The site’s operator can give you a link to reset it. This site doesn’t send email.',
    after: 'If an account exists for this email, the operator can now see your request. Ask them for your reset link.',
  };
}

/** Why a link does not work, and what to do next. */
export function shutLinkWords(kind: ShutLink['kind']): { what: string; advice: string } {
  const from = mailsLinks() ? 'for' : 'the operator for';
  return {
    used: {
      what: 'This link has already been used',
      advice: `Sign in with your new password, or ask ${from} a new link.`,
    },
    replaced: { what: 'A newer link has replaced this one', advice: 'Use the most recent link from the operator.' },
    expired: { what: 'This link has expired', advice: `Ask ${from} a new one.` },
    unknown: {
      what: 'This link isn’t valid',
      advice: `Check that you copied the whole link, or ask ${from} a new one.`,
    },
    'passwords-off': { what: 'This site no longer uses passwords', advice: 'Reload the page to link your account.' },
  }[kind];
}
