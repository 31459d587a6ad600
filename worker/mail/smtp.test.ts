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
