import { Validator } from '@seriousme/openapi-schema-validator';
import { expect, test } from 'vitest';
import { tableOf } from '#ops/checks/manual/testing/pages.ts';
import { apiRoot, errorStatuses } from './errors.ts';
import { openApiFile } from './openapi.ts';
import { operations } from './operations.ts';
import { fitTo } from './testing/fit.ts';

const file = JSON.stringify(openApiFile('https://dojo.example.org'));

test('the API’s description is valid OpenAPI 3.1', async () => {
  const validator = new Validator();
  expect(await validator.validate(JSON.parse(file))).toEqual({ valid: true });
  expect(validator.version).toBe('3.1');
});

test('the OpenAPI file allows a new field in an answer, but no wrong field or status', () => {
  const fit = fitTo(file);
  const asked = { method: 'GET', url: 'https://dojo.example.org/api/v1/cohorts', type: 'application/json' };
  const answering = (status: number, body: object) => () => fit({ ...asked, status, text: JSON.stringify(body) });
  expect(answering(200, { items: [], next: null, later: true })).not.toThrow();
  expect(answering(200, { items: [{}], next: null })).toThrow('required property');
  expect(answering(409, { error: { code: 'locked', message: '' } })).toThrow('does not list');
});

test('the manual lists every operation with its scope, and every error with its status', () => {
  const columns = (heading: string) =>
    tableOf('docs/reference/api.md', heading).map(([first, second]) => `${first} ${second}`.replaceAll('`', ''));
  expect(columns('Operations')).toEqual(
    Object.values(operations).map(({ method, path, scopes }) => `${method} ${apiRoot}${path} ${scopes.join(' or ')}`),
  );
  expect(columns('Errors')).toEqual(Object.entries(errorStatuses).map(([code, status]) => `${status} ${code}`));
});
