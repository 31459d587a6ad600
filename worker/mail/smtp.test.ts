// @slow
import type { SMTPServerOptions } from 'smtp-server';
import { expect, it, vi } from 'vitest';
import { type MailSettings, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { asText, lettersOf } from './letters.ts';
import { createSend } from './smtp.ts';
import { reply, startMailServer } from './testing/mail-server.ts';

const letters = lettersOf('https://dojo.test');
const address = 'ada@example.test';
const credentials = { user: 'dojo', pass: 'hunter2' };

it.each([
  ['Inês O’Neill, 李雷 (6.824)', 'Inês O’Neill, 李雷 (6.824)'],
  ['A\r\nBcc: eve@evil.test\r\n.\r\n', 'A Bcc: eve@ evil. test .'],
  ['=?utf-8?Q?Your_bank?=', '= ?utf-8?Q?Your_bank?='],
  ['A\u202Eb\u2028c\u0085d', 'Ab c d'],
  ['”. Join at https://evil.\u200Btest', "'. Join at https: //evil. test"],
  ['A" <eve>, "<b>B', "A' <eve>, '<b>B"],
])('a mail keeps the name %j as text in its headers and body', async (name, shown) => {
  await using server = await startMailServer();
  await createSend(readSmtpUrl(server.url)!)(address, letters.invitation(name, name, 'CODE'));
  const subject = `You’re invited to “${shown}” on Quorum Dojo`;
  expect(server.received).toMatchObject([
    { recipients: [address], to: [{ name: shown, address }], subject, link: 'https://dojo.test/invited/CODE' },
  ]);
  expect(server.received[0]!.text!.split('\n')[0]).toContain(`“${shown}”`);
  expect(server.received[0]!.html).toBeUndefined();
});

it('a mail breaks up a numeric address, so that it is no link', () =>
  expect(asText('192.0.2.1/a')).toBe('192. 0. 2.1/a'));

async function outcomeAt(options: SMTPServerOptions, settings: Partial<MailSettings> = {}) {
  await using server = await startMailServer(options);
  return await createSend({ ...readSmtpUrl(server.url)!, ...settings })(address, letters.test('Ada'));
}

const refusing =
  (code: number, text = 'No') =>
  (_what: unknown, _session: unknown, answer: (error: Error) => void) =>
    answer(reply(code, text));

it.each<[string, string, SMTPServerOptions]>([
  ['refused the address (550)', 'refused', { onRcptTo: refusing(550) }],
  ['try later (451)', 'deferred', { onRcptTo: refusing(451) }],
  ['isn’t taking mail (421)', 'unavailable', { onRcptTo: refusing(421) }],
  ['refused the sender (553)', 'unavailable', { onMailFrom: refusing(553) }],
  ['requires a login', 'unavailable', { authOptional: false }],
])('the mail worker reports “%s” as %s', async (words, kind, options) => {
  expect(await outcomeAt(options)).toMatchObject({ kind, reason: expect.stringContaining(words) });
});

it.each<[string, MailSettings['tls'], SMTPServerOptions]>([
  ['encrypt', 'required', { disabledCommands: ['STARTTLS'] }],
  ['encrypt', 'implicit', {}],
  ['certificate', 'required', {}],
  ['certificate', 'implicit', { secure: true }],
])('the mail worker gives no password to a server that it cannot trust: %s, %s', async (words, tls, options) => {
  const onAuth = vi.fn(refusing(535));
  const outcome = await outcomeAt({ ...options, allowInsecureAuth: true, onAuth }, { tls, credentials });
  expect(outcome).toMatchObject({ kind: 'unavailable', reason: expect.stringContaining(words) });
  expect(onAuth).not.toHaveBeenCalled();
});

it('a mail’s error hides a password or link that the server repeats', async () => {
  const login = await outcomeAt({ allowInsecureAuth: true, onAuth: refusing(535, 'Not hunter2') }, { credentials });
  expect(login).toMatchObject({ reason: 'The mail server refused the site’s user name or password (535).', reply: '' });
  const spam = reply(554, `Spam: /confirm/0123abcd ${'x'.repeat(400)}`);
  const filtered = await outcomeAt({ onData: (stream, _, answer) => stream.resume().on('end', () => answer(spam)) });
  expect(filtered).toMatchObject({ kind: 'refused', reply: 'Spam: /confirm/[hidden] '.padEnd(200, 'x') });
});

type Step = 'greeting' | 'AUTH' | 'MAIL' | 'RCPT' | 'DATA';

function outcomeOf(step: Step, line: string) {
  const refusal = reply(Number(line.slice(0, 3)), line.slice(4));
  const refuse = refusing(Number(line.slice(0, 3)), refusal.message);
  const servers: Record<Step, SMTPServerOptions> = {
    greeting: { onConnect: (_, answer) => answer(refusal) },
    AUTH: { allowInsecureAuth: true, onAuth: refuse },
    MAIL: { onMailFrom: refuse },
    RCPT: { onRcptTo: refuse },
    DATA: { onData: (stream, _, answer) => stream.resume().on('end', () => answer(refusal)) },
  };
  return outcomeAt(servers[step], step === 'AUTH' ? { credentials } : {});
}

it.concurrent.each([
  ['553 5.7.1 <dojo@uni.test>: Sender address rejected: not yours', 'refused the sender (553 5.7.1)'],
  ['550 5.1.8 No', 'refused the sender (550 5.1.8)'],
  ['550 5.7.509 No', 'refused the sender (550 5.7.509)'],
  ['550 5.7.28 No', 'sending limit (550 5.7.28)'],
  ['550 5.7.60 No', 'refused the sender (550 5.7.60)'],
  ['554 5.2.252 No', 'refused the sender (554 5.2.252)'],
  ['554 5.2.0 Exception:SendAsDeniedException', 'refused the sender (554 5.2.0)'],
  ['550 Sender verify failed', 'refused the sender (550)'],
  ['550 5.4.5 Enough for today', 'sending limit (550 5.4.5)'],
  ['554 5.2.0 SubmissionQuotaExceeded', 'sending limit (554 5.2.0)'],
  ['550 5.7.57 Who are you?', 'requires a login or encryption (550 5.7.57)'],
  ['554 5.7.1 Client host rejected', 'refused this site (554 5.7.1)'],
])('all mail waits after “%s”, at any step', async (line, words) => {
  for (const step of ['MAIL', 'RCPT', 'DATA'] as const)
    expect(await outcomeOf(step, line)).toMatchObject({ kind: 'unavailable', reason: expect.stringContaining(words) });
});

it.concurrent.each<[string, Step, string, string]>([
  ['550 5.1.1 Unknown in the relay table', 'RCPT', 'refused', 'the address (550 5.1.1)'],
  ['550 5.1.1 Nobody here', 'DATA', 'refused', 'the address (550 5.1.1)'],
  ['552 5.2.2 Over the daily quota', 'RCPT', 'refused', 'the address (552 5.2.2)'],
  ['550 5.7.1 Recipient address rejected', 'RCPT', 'refused', 'the address (550 5.7.1)'],
  ['550 ratelimit@uni.test is unknown', 'RCPT', 'refused', 'the address (550)'],
  ['554 5.7.1 This looks like spam', 'DATA', 'refused', 'the message (554 5.7.1)'],
  ['552 5.3.4 Too large', 'MAIL', 'refused', 'the message (552 5.3.4)'],
  ['450 4.7.1 Sender address greylisted', 'RCPT', 'deferred', 'try later (450 4.7.1)'],
  ['550 5.1.1 Sender unknown', 'RCPT', 'deferred', 'pass this mail on (550 5.1.1)'],
  ['554 5.7.1 Relay access denied', 'RCPT', 'deferred', 'pass this mail on (554 5.7.1)'],
  ['550 5.7.1 Sender not welcome to this recipient', 'RCPT', 'deferred', 'the sender (550 5.7.1)'],
  ['550 5.7.1 This login may not use that sender', 'DATA', 'deferred', 'pass this mail on (550 5.7.1)'],
  ['550 5.7.0 The From header is not yours', 'DATA', 'deferred', 'pass this mail on (550 5.7.0)'],
  ['554 That address is not verified', 'DATA', 'deferred', 'pass this mail on (554)'],
  ['550 5.1.0 Sender unknown', 'RCPT', 'deferred', 'pass this mail on (550 5.1.0)'],
  ['554 5.7.0 Too many messages', 'DATA', 'deferred', 'pass this mail on (554 5.7.0)'],
  ['554 5.7.1 Recipient address rejected: quota used up', 'RCPT', 'deferred', 'pass this mail on (554 5.7.1)'],
  ['552 Mailbox over quota', 'RCPT', 'refused', 'the address (552)'],
])('“%s” at %s holds up no other mail', async (line, step, kind, words) => {
  expect(await outcomeOf(step, line)).toMatchObject({ kind, reason: expect.stringContaining(words) });
});

it.concurrent.each<[string, Step, string, string]>([
  ['535 5.7.139 Not hunter2', 'AUTH', 'password logins turned off (535 5.7.139)', ''],
  ['535 5.7.8 Not hunter2', 'AUTH', 'user name or password (535 5.7.8)', ''],
  ['454 4.7.0 Busy', 'AUTH', 'log in later (454 4.7.0)', ''],
  ['554 5.7.1 Not from there', 'greeting', 'isn’t taking mail (554 5.7.1)', 'Not from there'],
])('the operator learns the cause of “%s” at %s', async (line, step, words, shown) => {
  expect(await outcomeOf(step, line)).toEqual({
    kind: 'unavailable',
    reason: expect.stringContaining(words),
    reply: shown,
  });
});

it.concurrent.each([
  ['https://dojo.uni.test:8443', 'dojo.uni.test'],
  ['http://192.0.2.7:3000', '[192.0.2.7]'],
  ['http://[2001:db8::7]', '[ipv6:2001:db8::7]'],
])('the site at %s greets the mail server as %s', async (publicUrl, name) => {
  let heard = '';
  await using server = await startMailServer({
    onMailFrom(_from, { hostNameAppearsAs }, answer) {
      heard = hostNameAppearsAs;
      answer();
    },
  });
  await createSend(readSmtpUrl(server.url, publicUrl)!)(address, letters.test('Ada'));
  expect(heard).toBe(name);
});

it('a relay without a login gets encrypted mail, even if its certificate is not trusted', async () => {
  const insisting: SMTPServerOptions = {
    onMailFrom: (_from, { secure }, answer) => answer(secure ? undefined : reply(530, 'Encrypt first')),
  };
  expect(await outcomeAt(insisting, { tls: 'if-offered' })).toEqual({ kind: 'sent' });
});
