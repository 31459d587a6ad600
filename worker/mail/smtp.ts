/** Hands one letter to the mail server, and says what became of it. */
import { createTransport } from 'nodemailer';
import type { MailSettings } from '#contract/installation/mail-settings.ts';
import { minuteMs } from '#contract/time-units.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import { type Failure, failureOf, type SmtpError } from './failure.ts';
import type { Letter } from './letters.ts';

export type Send = (address: string, letter: Letter) => Promise<{ kind: 'sent' } | Failure>;

/** The longest that a try takes, even if the server keeps the connection busy. */
export const tryMs = minuteMs;

export function createSend({ host, port, tls, credentials, from, greeting }: MailSettings): Send {
  const transport = createTransport({
    host,
    port,
    name: greeting,
    auth: credentials,
    secure: tls === 'implicit',
    requireTLS: tls === 'required',
    ignoreTLS: tls === 'none',
    // If encryption is optional, an impostor need not offer it, so a check would stop only honest relays (RFC 7435).
    tls: tls === 'if-offered' ? { rejectUnauthorized: false } : {},
    dnsTimeout: 10_000,
    connectionTimeout: 10_000,
    greetingTimeout: 15_000,
    socketTimeout: 30_000,
  });
  // Asks mail programs not to send out-of-office replies (RFC 3834).
  const headers = { 'Auto-Submitted': 'auto-generated' };
  return async (address, { name, subject, text }) => {
    try {
      await withIdleTimeout(
        transport.sendMail({ from, to: { name, address }, subject, text, headers }),
        tryMs,
        'Timeout',
      );
      return { kind: 'sent' };
    } catch (error) {
      return failureOf(error as SmtpError);
    }
  };
}
