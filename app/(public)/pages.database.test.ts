import { expect, it, vi } from 'vitest';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { database } from '#server/database.ts';
import { someTerm } from '#server/gradebook/testing/term.ts';
import { makeRecord, withdrawRecord } from '#server/record/make-record.ts';
import { completeAlone } from '#server/standing/testing/self-assessed.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import InvitedPage from './invited/[code]/page.tsx';
import RecordPage from './records/[token]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('an invitation names its owner, and warns anyone else who is signed in', async () => {
  const ada = await someActor();
  const code = newJoinCode(personalLength);
  await (await someTerm()).invite('Ada', '1', { code, email: ada.email });
  const address = { params: { code } };
  const signedOut = await readPage(InvitedPage, null, address);
  expect(signedOut.text).toContain('Invitation to Autumn For Ada, from Somebody.');
  expect(signedOut.targetsOf('I have an account')).toEqual([`/sign-in?to=%2Finvited%2F${code}`]);
  expect((await readPage(InvitedPage, ada, address)).text).toContain(`as Somebody, ${ada.email}. Join cohort`);
  expect((await readPage(InvitedPage, await someActor(), address)).text).toContain('This link belongs to Ada');
  expect((await readPage(InvitedPage, null, { params: { code: 'none' } })).targetsOf('Sign in')).toEqual(['/sign-in']);
});

it('a record gives its evidence, marks an entry that has changed, and shows nothing once withdrawn', async () => {
  const learner = await someActor();
  const { argument } = await completeAlone(learner);
  const made = await makeRecord(learner);
  if (made.kind === 'refused') throw new Error(made.message);
  const read = () => readPage(RecordPage, null, { params: { token: made.token } });
  await database().completionRecord.updateMany({ data: { issuedAt: new Date('2025-11-24T23:30Z') } });
  const whole = await read();
  expect(whole.text).toMatch(/has completed five exercises.*Issued on 24 November 2025.*These entries match/);
  expect(whole.each('p').filter((line) => /^(Idempotent|GitHub)/.test(line))).toEqual([
    'Idempotent payments API, attempt 1, timed, passed 23 Nov 2025 in 12:00 min, with an argument of 60 words, accepted 23 Nov 2025, self-assessed',
    'GitHub, 21 October 2018, attempt 2, timed, 600 words in 15:00 min, submitted 23 Nov 2025, accepted 23 Nov 2025, self-assessed',
    'Idempotent payments API, 5 words, submitted 23 Nov 2025, accepted 23 Nov 2025, self-assessed',
  ]);
  expect(whole.text).toContain('clocks, attempt 2, from memory, passed');
  expect(whole.each('dd')[0]).toBe('suite 41bd07e9ab12 · trace 9a0c2f77');

  await database().writing.update({ where: { id: argument }, data: { text: Buffer.from('{"argument":"Other."}') } });
  const changed = await read();
  expect(changed.text).toContain('Some entries don’t match');
  expect(changed.each('p').filter((line) => line.startsWith('This entry'))).toEqual([
    'This entry no longer matches this site’s records.',
  ]);

  await withdrawRecord(learner, made.token);
  const withdrawn = await read();
  expect(withdrawn.each('h1')).toEqual(['This record was withdrawn']);
  expect(withdrawn.text).not.toContain('Somebody');
});
