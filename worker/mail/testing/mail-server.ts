/** A real SMTP server on 127.0.0.1, which keeps what it receives. */
import { buffer } from 'node:stream/consumers';
import PostalMime, { type Email } from 'postal-mime';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { choosePort } from '#prisma/free-port.ts';

/** `recipients` are the envelope's. `link` is the first in the text. */
export type Received = Email & { recipients: string[]; link: string };

export const reply = (responseCode: number, text: string): Error => Object.assign(new Error(text), { responseCode });

export async function startMailServer(options: SMTPServerOptions = {}) {
  const port = await choosePort();
  const received: Received[] = [];
  /** What it answers to these recipients. */
  const refusals = new Map<string, Error>();
  let server: SMTPServer | undefined;
  const start = (): Promise<void> =>
    new Promise((resolve) => {
      server = new SMTPServer({
        authOptional: true,
        disableReverseLookup: true,
        closeTimeout: 1,
        logger: false,
        onRcptTo: ({ address }, _session, answer) => answer(refusals.get(address)),
        onData(stream, { envelope }, answer) {
          const recipients = envelope.rcptTo.map(({ address }) => address);
          void buffer(stream).then(async (raw) => {
            const mail = await PostalMime.parse(raw);
            received.push({ ...mail, recipients, link: /https?:\/\/\S+/.exec(mail.text ?? '')?.[0] ?? '' });
            answer();
          });
        },
        ...options,
      });
      // A client that distrusts the certificate hangs up.
      server.on('error', () => {});
      server.listen(port, '127.0.0.1', resolve);
    });
  const stop = (): Promise<void> => new Promise((resolve) => server!.close(resolve));
  const to = (address: string): Received[] => received.filter(({ recipients }) => recipients.includes(address));
  await start();
  return { url: `smtp://127.0.0.1:${port}`, received, refusals, to, start, stop, [Symbol.asyncDispose]: stop };
}

export type MailServer = Awaited<ReturnType<typeof startMailServer>>;
