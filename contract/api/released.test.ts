import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openApiFile } from './openapi.ts';
import { breaksBetween } from './testing/breaks.ts';

/** What that release served. Never regenerate it. */
const released = readFileSync(new URL('testing/openapi-0bcd02d5.json', import.meta.url), 'utf8');

test('the API drops and narrows nothing that 0bcd02d5 described', () => {
  expect(breaksBetween(released, JSON.stringify(openApiFile('https://dojo.example.org')))).toEqual([]);
});

function breaksAfter(path: string, value: unknown): string[] {
  const file = JSON.parse(released);
  const keys = path.split('.');
  const last = keys.pop()!;
  keys.reduce((part, key) => part[key], file)[last] = value;
  return breaksBetween(released, JSON.stringify(file));
}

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
])('the comparison with a release notices %s', ([, path, value]) => {
  expect(breaksAfter(path, value)).not.toEqual([]);
});

test.for<[string, string, unknown]>([
  ['a new operation', 'paths./submissions.delete', {}],
  ['a new optional parameter', `${list}.parameters.4`, { name: 'term', required: false }],
  ['a higher maximum', `${list}.parameters.0.schema.maximum`, 500],
  ['a new field', `${me}.properties.term`, { type: 'string' }],
  ['new wording', `${list}.summary`, 'Submissions'],
])('the comparison with a release allows %s', ([, path, value]) => {
  expect(breaksAfter(path, value)).toEqual([]);
});
