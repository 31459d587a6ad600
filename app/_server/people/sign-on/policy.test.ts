import { expect, it } from 'vitest';
import { personOf } from './person.ts';
import { freshParameters, isFresh, whyNotAdmitted } from './policy.ts';

const tid = '11111111-2222-3333-4444-555555555555';
const standard = 'https://id.example.edu/';
const google = 'https://accounts.google.com/';
const entra = `https://login.microsoftonline.com/${tid}/v2.0`;
const ada = { sub: '1', email: 'Ada@Example.edu', email_verified: true };

it.each([
  ['a verified address', standard, {}, null],
  ['an unverified one', standard, { email_verified: 'false' }, 'unverified'],
  ['a username that looks like one', standard, { email: undefined, preferred_username: ada.email }, 'unverified'],
  ['a subdomain', standard, { email: 'ada@alumni.example.edu' }, 'outsider'],
  ['an hd claim that is not Google’s', standard, { email: 'ada@notexample.edu', hd: 'example.edu' }, 'outsider'],
  ['a private Google account at the domain', google, {}, 'outsider'],
  ['a Workspace account', google, { hd: 'example.edu' }, null],
  ['an Entra address', entra, {}, 'unverified'],
  ['one whose domain Entra has verified', entra, { email_verified: undefined, xms_edov: true }, null],
])('the list of allowed sign-on domains gives the right answer for %s', (_, issuer, claims, problem) => {
  const person = personOf(issuer, { ...ada, ...claims });
  expect(whyNotAdmitted({ issuer, domains: ['example.edu'] }, person)).toBe(problem);
  expect(whyNotAdmitted({ issuer, domains: [] }, person)).toBeNull();
});

it('single sign-on takes an address and its verified flag from the same answer', () => {
  expect(personOf(standard, { sub: '1', email_verified: true }, { email: ada.email }).verified).toBe(false);
  expect(personOf(standard, { sub: '1', email: 'dean@example.edu' }, ada).email).toBe('ada@example.edu');
});

it.each([
  [{ upn: ada.email, unique_name: 'CAMPUS\\ada', email_verified: true }, false],
  [{ preferred_username: 'ada', unique_name: ada.email }, false],
  [{ upn: 'a7@example.edu', attributes: { mail: [ada.email] } }, false],
  [{ ...ada, email: [ada.email] }, true],
  [{ ...ada, email: [ada.email, 'ada@home.test'] }, false],
  [{ ...ada, email: `${ada.email};ada@home.test` }, false],
  [{ email: `none, ${ada.email} ada@home.test`, attributes: null }, false],
  [{ attributes: ada }, true],
  [{ email_verified: true, attributes: { email: ada.email } }, false],
  [{ email: ada.email, attributes: { ...ada, email: 'dean@example.edu' } }, false],
])('single sign-on finds the address in %j (verified: %s)', (claims, verified) => {
  for (const person of [personOf(standard, { sub: '1', ...claims }), personOf(standard, { sub: '1' }, claims)])
    expect(person).toMatchObject({ email: 'ada@example.edu', verified });
});

it('single sign-on replaces a name that cannot be shown, and refuses a subject that cannot be stored', () => {
  expect(personOf(standard, { ...ada, name: 'x'.repeat(5000), given_name: 'Ada', family_name: 'King' }).name).toBe(
    'Ada King',
  );
  expect(personOf(standard, { ...ada, name: { a: 1 } }).name).toBe('ada');
  for (const sub of ['', 'a\0', 'a'.repeat(256)]) expect(() => personOf(standard, { sub })).toThrow('subject');
});

it('single sign-on keeps Entra’s tenant and object ids', () => {
  expect(personOf(entra, { ...ada, tid, oid: tid }).directoryId).toBe(`${tid}/${tid}`);
});

it('single sign-on excuses only Google from a fresh sign-in', () => {
  expect([standard, entra, google].map((issuer) => isFresh(issuer, undefined, 1e12))).toEqual([false, false, true]);
  expect(freshParameters(google)).toEqual({ prompt: 'select_account' });
});
