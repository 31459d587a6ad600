import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openApiFile } from './openapi.ts';
import { breaksBetween } from './testing/breaks.ts';

/** What that release served. Never regenerate it. */
const fileOf = (release: string): string =>
  readFileSync(new URL(`testing/openapi-${release}.json`, import.meta.url), 'utf8');

function edited(text: string, path: string, value: unknown): string {
  const file = JSON.parse(text);
  const keys = path.split('.');
  const last = keys.pop()!;
  keys.reduce((part, key) => part[key], file)[last] = value;
  return JSON.stringify(file);
}

const ungraded = 'components.schemas.GradebookRow.properties.ungraded.anyOf.0.enum';

const promises = {
  // 92a27e30 released this value, so it has to stay. Make no further exception.
  '0bcd02d5': edited(fileOf('0bcd02d5'), `${ungraded}.3`, 'pending'),
  '92a27e30': fileOf('92a27e30'),
  '987528bb4': fileOf('987528bb4'),
};

test.for(Object.entries(promises))(
  'the API keeps what %s described, and adds to no answer’s closed list',
  ([, file]) => {
    expect(breaksBetween(file, JSON.stringify(openApiFile('https://dojo.example.org')))).toEqual([]);
  },
);

const released = fileOf('0bcd02d5');
const breaksAfter = (path: string, value: unknown): string[] => breaksBetween(released, edited(released, path, value));

const list = 'paths./submissions.get';
const me = 'components.schemas.Me';
const practice = 'components.schemas.Practice';

test.for<[string, string, unknown]>([
  ['a dropped operation', list, undefined],
  ['a dropped status', `${list}.responses.404`, undefined],
  ['a dropped scope', `${list}.security`, [{ token: ['read'] }]],
  ['a renamed parameter', `${list}.parameters.0.name`, 'count'],
  ['a parameter that became required', `${list}.parameters.0.required`, true],
  ['a new required parameter', `${list}.parameters.4`, { name: 'term', required: true }],
  ['a lower maximum', `${list}.parameters.0.schema.maximum`, 100],
  ['a new minimum', `${list}.parameters.1.schema.minLength`, 5],
  ['a new pattern', `${list}.parameters.1.schema.pattern`, '^a'],
  ['a dropped language', `${practice}.properties.language.enum`, ['go']],
  ['a new required field in a request', `${practice}.required`, ['term']],
  ['a dropped field that is named like a keyword', 'components.schemas.Kata.properties.summary', undefined],
  ['a field that an answer may now lack', `${me}.required`, ['id']],
  ['a field that may now be null', `${me}.properties.name.type`, ['string', 'null']],
  ['a dropped alternative', 'components.schemas.Kata.properties.lockedUntil.anyOf', [{ type: 'null' }]],
  ['a new alternative in an answer', 'components.schemas.Kata.properties.lockedUntil.anyOf.2', { type: 'number' }],
  ['a new value in an answer', `${me}.properties.token.properties.scope.enum.2`, 'write'],
  ['a new value in an answer’s nullable field', `${ungraded}.3`, 'pending'],
  ['an answer’s list that is no longer closed', ungraded, undefined],
])('the comparison with a release notices %s', ([, path, value]) => {
  expect(breaksAfter(path, value)).not.toEqual([]);
});

test.for<[string, string, unknown]>([
  ['a new operation', 'paths./submissions.delete', {}],
  ['a new optional parameter', `${list}.parameters.4`, { name: 'term', required: false }],
  ['a higher maximum', `${list}.parameters.0.schema.maximum`, 500],
  ['a new field', `${me}.properties.term`, { type: 'string' }],
  ['a new value in a request', `${practice}.properties.language.enum.4`, 'rust'],
  ['new wording', `${list}.summary`, 'Submissions'],
])('the comparison with a release allows %s', ([, path, value]) => {
  expect(breaksAfter(path, value)).toEqual([]);
});
