'use server';
/** The forms about one's own mail, and the operator's test. */
import { refresh } from 'next/cache';
import { z } from 'zod';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied } from '#domain/decision.ts';
import { confirmAddress } from '#domain/mail/confirmation.ts';
import { queueConfirmation } from '#domain/mail/outbox.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { confirmationWords } from './confirmation-words.ts';
import { selectOwnMail } from './queries.ts';

function done(message: string): Outcome {
  refresh();
  return { kind: 'done', message };
}

export const requestConfirmationByForm = formAction({
  schema: z.object({}),
  who: requireActor,
  find: { subject: selectOwnMail, orSay: 'This site doesn’t send email to your account.' },
  async act({ id }, _input, own) {
    if (own.kind === 'confirmed') return done('Your address is already confirmed.');
    const queued = await database().$transaction(async (transaction) => {
      await transaction.$queryRaw`select id from "Account" where id = ${id}::uuid for no key update`;
      return queueConfirmation(transaction, id);
    });
    return queued
      ? done('Look for the link in your inbox.')
      : refused('Too many links for this address. Check your spam folder, or try again in an hour.');
  },
});

export const confirmAddressByForm = formAction({
  schema: z.object({ token: z.string().max(200, 'This link isn’t valid.') }),
  who: requireActor,
  async act(actor, { token }) {
    const state = await confirmAddress(database(), actor, token);
    const { what, advice } = confirmationWords[state];
    return state === 'confirmed' ? done(`${what}.`) : refused(`${what}. ${advice}`);
  },
});

/** Field `notices`: `on` or `off`. */
export const setNoticesByForm = formAction({
  schema: z.object({ notices: z.enum(['on', 'off'], 'Choose on or off.') }),
  who: requireActor,
  async act({ id }, { notices }) {
    await database().account.update({ where: { id }, data: { mailNotices: notices === 'on' } });
    return done(`Notices are ${notices}.`);
  },
});

/** The test goes to the operator's own address, by the same path as all other mail. */
export const sendTestByForm = formAction({
  schema: z.object({}),
  who: requireActor,
  may({ operator }) {
    if (!operator) return denied('Only an operator can send a test email.');
    return mailIsOn() ? allowed : denied('Mail is off. Set SMTP_URL, and restart the site.');
  },
  limit: 'mailings',
  async act({ id: accountId, email }) {
    await database().mail.create({ data: { kind: 'test', accountId, email, createdAt: now(), dueAt: now() } });
    return done(`Queued a test for ${email}.`);
  },
});
