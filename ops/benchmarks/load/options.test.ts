import { expect, it } from 'vitest';
import { readOptions } from './options.ts';

it('the load benchmark has 200 learners unless it is told otherwise', () => {
  expect(readOptions([])).toEqual({
    ...{ learners: 200, seconds: 180, seed: 1, json: false },
    ...{ habits: 'busy', kill: false, phases: ['costs', 'lesson'] },
  });
  expect(readOptions(['--learners', '5', '--json'])).toMatchObject({ learners: 5, json: true });
});

it('the load benchmark compares builds too if it has another commit, unless it is told what to measure', () => {
  expect(readOptions(['--against', 'main']).phases).toEqual(['build', 'costs', 'lesson']);
  expect(readOptions(['--against', 'main', '--only', 'build,costs']).phases).toEqual(['build', 'costs']);
});

it('the load benchmark says in one line what is wrong with an option', () => {
  expect(() => readOptions(['--learners', 'many'])).toThrow('--learners must be a whole number between 1 and 2000.');
  expect(() => readOptions(['--seconds', '601'])).toThrow('--seconds must be a whole number between 1 and 600.');
  expect(() => readOptions(['--habits', 'wild'])).toThrow('--habits must be busy or calm.');
  expect(() => readOptions(['--only', 'costs,fun'])).toThrow('--only must be build, costs or lesson');
  expect(() => readOptions(['--only', 'costs', '--kill'])).toThrow('--kill needs the lesson; add it to --only.');
  expect(() => readOptions(['--only', 'lesson', '--against', 'main'])).toThrow('--against compares builds and costs');
  expect(() => readOptions(['--keep', 'builds'])).toThrow('name one with --against.');
  expect(() => readOptions(['--fast'])).toThrow('the options are --learners N');
});
