import { expect, it } from 'vitest';
import { peopleHref, readView } from './view.ts';

it('the address keeps the search and the number of people shown', () => {
  const view = { find: 'ada & co', most: 150 };
  const href = peopleHref(view);
  expect(href).toBe('/people?find=ada+%26+co&most=150');
  expect(readView(Object.fromEntries(new URL(href, 'http://dojo.test').searchParams))).toEqual(view);
});

it.each([{}, { most: '-1', find: ['a', 'b'] }, { most: '1e9' }])(
  'the list shows the first 50 people for %j',
  (params) => {
    expect(readView(params)).toEqual({ find: '', most: 50 });
    expect(peopleHref(readView(params))).toBe('/people');
  },
);
