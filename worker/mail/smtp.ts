/** Hands one letter to the mail server, and says what became of it. */
import { createTransport } from 'nodemailer';
import type { MailSettings } from '#contract/installation/mail-settings.ts';
import { withoutSecrets } from '#contract/log/log-text.ts';
import { withoutInvisibleMarks } from '#contract/text/invisible-marks.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import type { Letter } from './letters.ts';

export interface Failure {
  /** `refused` for good, or `deferred` for now. `unavailable`: no other mail would get through either. */
  kind: 'refused' | 'deferred' | 'unavailable';
  /** In our own words, so it can be logged. */
  reason: string;
  /** The server's words, which may name the recipient, or ''. */
  reply: string;
}

export type Send = (address: string, letter: Letter) => Promise<{ kind: 'sent' } | Failure>;

/** The longest that a try takes, even if the server keeps the connection busy. */
export const tryMs = 60_000;
const replyLengthMax = 200;

export function createSend({ host, port, tls, credentials, from }: MailSettings): Send {
  const transport = createTransport({
    ...{ host, port, auth: credentials },
    ...{ secure: tls === 'implicit', requireTLS: tls === 'required', ignoreTLS: tls === 'none' },
    ...{ dnsTimeout: 10_000, connectionTimeout: 10_000, greetingTimeout: 15_000, socketTimeout: 30_000 },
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

type SmtpError = Error & { code?: string; command?: string; response?: string; responseCode?: number };

/** nodemailer gives a 451 and a 550 the same `code`, so the server's own code decides (RFC 5321, section 4.2.1). */
function failureOf({ code, command, message, response = '', responseCode }: SmtpError): Failure {
  const failure = (kind: Failure['kind'], what: string, reply = ''): Failure => ({
    kind,
    reason: `${what}${responseCode ? ` (${responseCode})` : ''}.`,
    reply: quoted(reply),
  });
  // The reply to a login may repeat the credentials, so it is never kept.
  if (code === 'EAUTH') return failure('unavailable', 'The mail server refused the site’s user name or password');
  if (responseCode === 530) return failure('unavailable', 'The mail server requires a login or encryption');
  if (command === 'MAIL FROM') return failure('unavailable', 'The mail server refused the sender', response);
  if ((code === 'EENVELOPE' || code === 'EMESSAGE') && responseCode !== 421)
    return responseCode && responseCode < 500
      ? failure('deferred', 'The mail server asked us to try later', response)
      : failure('refused', `The mail server refused the ${command === 'DATA' ? 'message' : 'address'}`, response);
  if (/certificate/i.test(message)) return failure('unavailable', 'The mail server’s certificate isn’t trusted');
  if (code === 'ETLS' || /\b(SSL|TLS)\b/.test(message))
    return failure('unavailable', 'Couldn’t encrypt the connection to the mail server');
  return failure('unavailable', responseCode ? 'The mail server isn’t taking mail' : 'Couldn’t reach the mail server');
}

/** One short line without its codes. A spam filter may quote the letter's link. */
const quoted = (reply: string): string =>
  withoutSecrets(withoutInvisibleMarks(reply.slice(0, 10 * replyLengthMax)))
    .replaceAll(/^\d{3}[ -](\d\.\d+\.\d+ )?/gm, '')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, replyLengthMax)
    .toWellFormed();
