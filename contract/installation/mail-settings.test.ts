import { expect, it } from 'vitest';
import { processEnvironment, readSettings, settingWarnings } from '#ops/server/settings.ts';
import { readSmtpUrl } from './mail-settings.ts';

it.each([
  ['smtp://mail.test', { port: 25, tls: 'if-offered', from: { name: 'Quorum Dojo', address: 'no-reply@dojo.test' } }],
  ['smtp://[::1]:1025/', { host: '::1', port: 1025, tls: 'none' }],
  ['smtp://key:word@mail.test:465', { port: 465, tls: 'implicit' }],
  ['smtp://mail.test:465', { tls: 'implicit' }],
  ['smtp://127.0.0.1.mail.test', { tls: 'if-offered' }],
  ['smtp://key:a%2Fb@localhost', { port: 587, tls: 'required', credentials: { user: 'key', pass: 'a/b' } }],
  [
    'smtps://me@uni.test:p@ss@mail.test',
    { port: 465, credentials: { pass: 'p@ss' }, from: { address: 'me@uni.test' } },
  ],
  ['smtp://mail.test?from="Lab, Zürich" <a+b@uni.test>', { from: { name: 'Lab, Zürich', address: 'a+b@uni.test' } }],
])('SMTP_URL may be %s', (url, settings) => expect(readSmtpUrl(url, 'https://dojo.test')).toMatchObject(settings));

it.each([
  'mail.test:25',
  'https://mail.test',
  'smtp://me@mail.test',
  'smtp://me:12/hunter2@mail.test',
  'smtp://me:hunter2%@mail.test',
  'smtp://me:hunter2@mail.test?sendmail=true',
  'smtp://mail.test?from=a@uni.test&ignoreTLS=true',
  'smtp://mail.test?from=A%0D%0ABcc:<a@uni.test>',
  'smtp://mail.test?from=nobody',
])('the invalid SMTP_URL %s leaves mail off, and the warning does not repeat it', (SMTP_URL) => {
  expect(readSettings({ SMTP_URL }).smtpUrl).toBeUndefined();
  expect(settingWarnings({ SMTP_URL })).toEqual([expect.not.stringMatching(/hunter2|mail\.test/)]);
});

it('neither the site nor the judge gets the mail password', () => {
  const env = { SMTP_URL: 'smtp://me:hunter2@mail.test' };
  const ours = processEnvironment(readSettings(env), { databaseUrl: '', authSecret: '', builtInDatabase: true });
  expect(JSON.stringify({ ...env, ...ours })).not.toContain('hunter2');
});
