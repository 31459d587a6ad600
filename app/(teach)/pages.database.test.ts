import { beforeAll, expect, it, vi } from 'vitest';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { cohortOf } from '#server/review/testing/classroom.ts';
import type { Actor } from '#server/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import ChangesPage from './changes/page.tsx';
import CohortChangesPage from './cohorts/[id]/changes/page.tsx';
import ErasurePage from './people/[account]/erasure/page.tsx';
import PeoplePage from './people/page.tsx';
import StoredTextPage from './publications/[incident]/page.tsx';
import PublicationsPage from './publications/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const at = new Date('2026-03-01T10:00Z');
let operator: Actor;
let ada: Actor;
let ben: Actor;

const account = (name: string, more: Partial<Prisma.AccountCreateInput>) =>
  database().account.create({ data: { name, email: `${name.toLowerCase()}@uni.test`, passwordHash: '', ...more } });

beforeAll(async () => {
  // The erasure page looks for backups there.
  vi.stubEnv('DATA_DIR', `${import.meta.dirname}/no-data`).stubEnv('BACKUP_DIR', '');
  operator = await account('Olga', { operator: true });
  ada = await account('Ada', { passwordAskedAt: new Date(), erasureRequest: { create: { askedAt: at } } });
  await cohortOf(ada);
  ben = await account('Ben', { removedAt: at });
  await account('Cy', { demo: true });
  const data = Array.from({ length: 52 }, (_, index) => ({ name: 'Student', email: `${index}@school.test` }));
  await database().account.createMany({ data });
});

it('an operator sees who waits for them, and only the actions that fit each account', async () => {
  const page = await readPage(PeoplePage, operator, { href: '/people?find=uni.test' });
  expect(page.text).toContain('55 accounts, plus 1 removed. 1 person has requested a password reset.');
  expect(
    page
      .each('tr')
      .slice(1)
      .map((row) => row.replace(/^.* (?=\w+@)/, '')),
  ).toEqual([
    'ada@uni.test Instructor 0 requested New password link for Ada Manage',
    'cy@uni.test Learner, demo 0 Manage',
    'olga@uni.test Operator 0 You',
    'ben@uni.test Removed 0 Erase Restore',
  ]);
  expect(page.targetsOf('Review the request from Ada')).toEqual([`/people/${ada.id}/erasure`]);
  expect(page.targetsOf('Erase')).toEqual([`/people/${ben.id}/erasure`]);
  expect(page.text).not.toMatch(/Show \d+ more/);
});

it('an operator keeps their search when they ask for more people', async () => {
  const page = await readPage(PeoplePage, operator, { href: '/people?find=student' });
  expect(page.targetsOf('Show 2 more')).toEqual(['/people?find=student&most=150']);
});

it('an operator sees what an erasure does, and can decline only a request', async () => {
  const read = ({ id }: Actor) => readPage(ErasurePage, operator, { params: { account: id } });
  const asked = await read(ada);
  expect(asked.text).toContain('Autumn will have no instructor.');
  expect(asked.each('section')[0]).toMatch(/^Deleted .*ada@uni\.test\. Places in cohorts, with their grades 1$/);
  expect(asked.text).toMatch(/Erase for good .*Decline request$/);
  expect((await read(ben)).text).toMatch(/Erase for good$/);
  expect((await read(operator)).text).not.toContain('Erase for good');
});

it('a cohort’s history leads to its own older changes, and the operator’s also names the cohort', async () => {
  const id = await cohortOf();
  const change = { at, cohortId: id, detail: {} };
  await database().change.create({ data: { ...change, at: new Date(0), kind: 'cohort-archived' } });
  const later = { ...change, kind: 'code-replaced', byId: operator.id, byName: 'Olga' };
  await database().change.createMany({ data: Array.from({ length: 100 }, () => later) });
  const newest = await readPage(CohortChangesPage, operator, { params: { id } });
  expect(newest.each('tr')[1]).toBe('Olga Replaced the join code');
  const href = newest.targetsOf('Older changes')[0]!;
  expect(href).toContain(`/cohorts/${id}/changes?after=`);
  const older = await readPage(CohortChangesPage, operator, { params: { id }, href });
  expect(older.each('tbody')).toEqual(['Command line Archived the cohort']);
  expect(older.targetsOf('Older changes')).toEqual([]);
  expect((await readPage(ChangesPage, operator, { href })).targetsOf('Autumn')).toEqual([`/cohorts/${id}`]);
});

it('an operator sees which reports are stored, and reads their text', async () => {
  const incident = 'github-2018-10-21';
  await database().publisherText.create({
    data: { incident, text: Buffer.from('A link failed.'), words: 3, importedAt: at, importedById: operator.id },
  });
  const page = await readPage(PublicationsPage, operator);
  expect(page.text).toMatch(/ 1 of \d+ reports are stored/);
  expect(
    page
      .each('tr')
      .slice(1)
      .filter((row) => !row.endsWith('Not stored Upload')),
  ).toEqual([expect.stringMatching(/GitHub.*Stored, 3 words.*by Olga.*Replace Remove$/)]);
  expect(page.targetsOf('View text')).toContain(`/publications/${incident}`);
  expect((await readPage(StoredTextPage, operator, { params: { incident } })).each('article')).toEqual([
    'A link failed.',
  ]);
});
