import { expect, test } from 'vitest';
import { ownFieldLimits, ownIncidentFieldsSchema } from './own-incident-fields.ts';

const valid = {
  title: 'Checkout outage',
  url: 'https://wiki.example.test/42',
  text: 'It stalled.',
  key: 'A slow probe.',
};
const parse = (over: object) => ownIncidentFieldsSchema.safeParse({ ...valid, ...over });
const refusedFields = (over: object) => parse(over).error?.issues.map(({ path }) => path[0]) ?? [];

test('an incident needs a title, an answer key, and a link or a text', () => {
  expect([refusedFields({ url: '' }), refusedFields({ text: '' })]).toEqual([[], []]);
  expect(refusedFields({ title: '\u001b[31m', url: ' ', text: '\n', key: '' })).toEqual(['title', 'key', 'url']);
});

test.each([
  'javascript:alert(1)',
  'data:text/html,hello',
  'file:///report.html',
  '//wiki.example.test',
  'wiki.example.test',
  'https://',
  'https://[',
  'https://wiki.example.test@other.example.test',
  'https://wiki.example.test/a b',
  'https://wiki.example.test/\u202e',
])('the link %j is refused', (url) => expect(refusedFields({ url })).toEqual(['url']));

test('a link may lead into an intranet', () => {
  expect(parse({ url: ' HTTP://wiki:8090/störung?id=1#top ' }).data?.url).toBe('HTTP://wiki:8090/störung?id=1#top');
});

test('a field that is too long is refused, and the error states its limit', () => {
  for (const [name, limit] of Object.entries(ownFieldLimits)) {
    const longest = 'https://wiki.example.test/'.padEnd(limit, 'a');
    expect(refusedFields({ [name]: longest })).toEqual([]);
    expect(parse({ [name]: `${longest}a` }).error?.issues[0]?.message).toContain(
      `limit is ${limit.toLocaleString('en')}`,
    );
  }
});

test('a title becomes one line, and a text keeps its lines', () => {
  expect(parse({ title: ' One\r\ntwo ', text: 'One\r\n\r\n  two\n' }).data).toMatchObject({
    title: 'One two',
    text: 'One\n\n  two',
  });
});
