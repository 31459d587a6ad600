import { expect, it } from 'vitest';
import type { Person } from '#contract/roster/person.ts';
import { pageTextOf } from '#server/testing/page-text.ts';
import { markupOf } from '#app/(teach)/testing/markup.tsx';
import { invited } from '../testing/invited.ts';
import { LinksTable } from './links-table.tsx';

const read = (...people: Person[]) =>
  pageTextOf(markupOf(<LinksTable cohort="c" invites people={JSON.stringify(people)} />));

const ada = invited('Ada');
const joinedAs = (email: string): Person => ({
  ...ada,
  place: 'learner',
  code: null,
  account: { id: 'a', email, confirmed: true },
});
const mailed = (person: Person, state: 'sent' | 'failed' | 'waiting'): Person => ({
  ...person,
  mail: { state, email: person.email, atMs: 0, problem: null },
});

it.each<[string, Person, string]>([
  ['is invited', ada, 'Copy Edit details Replace link Remove invitation'],
  ['was emailed', mailed(ada, 'sent'), 'Copy Edit details Email link Replace link Remove invitation'],
  ['has an email on its way', mailed(ada, 'waiting'), 'Copy Edit details Replace link Remove invitation'],
  ['has joined', joinedAs(ada.email), 'Edit details'],
  ['joined with another address', joinedAs('eve@uni.test'), 'Edit details Invite again Remove invitation'],
  ['has left', { ...joinedAs(ada.email), place: 'left' }, 'Edit details Invite again Remove invitation'],
])('an instructor gets the right actions for someone who %s', (_, person, actions) => {
  expect(read(person).each('td').at(-1)).toBe(actions);
});

it('failed emails come first, and someone who is no longer listed gets no link', () => {
  const page = read(
    { ...ada, listed: false, mail: null },
    mailed(invited('Ben'), 'sent'),
    mailed(invited('Cy'), 'failed'),
  );
  expect(page.text.match(/Ada|Ben|Cy/g)).toEqual(['Cy', 'Ben', 'Ada']);
  expect(page.text).toMatch(/Copy all 2 .*Email 1 person/);
  expect(page.each('tr').at(-1)).toContain('not on the latest list');
});

it('an instructor sees who used another address, or is missing from the roster', () => {
  expect(read(joinedAs('eve@uni.test')).text).toContain('joined as eve@uni.test');
  const byCode = { ...joinedAs(ada.email), invitation: null };
  expect(read(byCode, invited('Ben')).text).toMatch(/Match to a learner .*not on the roster/);
  expect(read(byCode).text).not.toContain('not on the roster');
});
