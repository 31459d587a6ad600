/** Turns mail on, and runs the mail worker's steps without a server. worker/mail/smtp.test.ts has a real one. */
import { afterEach, beforeEach, vi } from 'vitest';
import { mailEnvironment, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { createLog } from '#contract/log/log.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now, withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { deliverNext, sweepMail } from '#worker/mail/deliver.ts';
import type { Failure } from '#worker/mail/failure.ts';
import { type Letter, lettersOf } from '#worker/mail/letters.ts';
import type { Send } from '#worker/mail/smtp.ts';

export function setMail(on: boolean): void {
  const variables = mailEnvironment(on ? readSmtpUrl('smtp://127.0.0.1') : null);
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

/** Call it once, at the top of a test file. Each test starts with an empty outbox. */
export function withOutbox(): void {
  withServerDatabase();
  beforeEach(async () => {
    setMail(true);
    await database().mail.deleteMany();
  });
  afterEach(() => void vi.unstubAllEnvs());
}

export const down: Failure = { kind: 'unavailable', reason: 'It is down.', reply: '' };

/** Tries all due mail, and returns each try. `token` is the end of its first link. An Error kills the worker. */
export async function deliver(outcome?: Failure | Error) {
  const tried: (Letter & { to: string; token: string })[] = [];
  const send: Send = async (to, letter) => {
    if (outcome instanceof Error) throw outcome;
    tried.push({ ...letter, to, token: /^https:.*\/(.*)$/m.exec(letter.text)![1]! });
    return outcome ?? { kind: 'sent' };
  };
  const log = createLog('mail', { write() {} });
  await sweepMail(database());
  while (await deliverNext({ database: database(), letters: lettersOf('https://dojo.test'), send, log }));
  return tried;
}

export const inMinutes = <T>(minutes: number, work: () => T): T =>
  withClock(new Date(+now() + minutes * minuteMs), work);

export const confirmed = ({ id }: { id: string }) =>
  database().account.update({ where: { id }, data: { emailConfirmedAt: now() } });
