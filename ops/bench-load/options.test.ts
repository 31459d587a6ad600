import { expect, it } from 'vitest';
import { readOptions } from './options.ts';

it('the load benchmark has 200 learners unless it is told otherwise', () => {
  expect(readOptions([])).toEqual({ learners: 200, seconds: 180, seed: 1, json: false });
  expect(readOptions(['--learners', '5', '--json'])).toMatchObject({ learners: 5, json: true });
});

it('the load benchmark says in one line what is wrong with an option', () => {
  expect(() => readOptions(['--learners', 'many'])).toThrow('--learners must be a whole number between 1 and 2000.');
  expect(() => readOptions(['--seconds', '601'])).toThrow('--seconds must be a whole number between 1 and 600.');
  expect(() => readOptions(['--fast'])).toThrow('the options are --learners N');
});
