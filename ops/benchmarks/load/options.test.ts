import { expect, it } from 'vitest';
import { readOptions } from './options.ts';

it('the load benchmark has 200 learners unless it is told otherwise', () => {
  expect(readOptions([])).toEqual({
    learners: 200,
    seconds: 180,
    seed: 1,
    json: false,
    habits: 'busy',
    language: 'typescript',
    katas: ['logical-clocks', 'raft-election', 'idempotent-payments'],
    examKata: 'idempotent-payments',
    machines: 1,
    kill: false,
    phases: ['costs', 'lesson'],
  });
  expect(readOptions(['--learners', '5', '--json'])).toMatchObject({ learners: 5, json: true });
});

it('the load benchmark measures the costs and the lesson, unless --only names one', () => {
  expect(readOptions(['--against', 'main']).phases).toEqual(['costs', 'lesson']);
  expect(readOptions(['--against', 'main', '--only', 'costs']).phases).toEqual(['costs']);
});

it('the load benchmark’s exam has one kata', () => {
  expect(readOptions(['--habits', 'exam']).katas).toEqual(['idempotent-payments']);
  expect(readOptions(['--habits', 'exam', '--kata', 'raft-election']).katas).toEqual(['raft-election']);
});

it('the load benchmark says in one line what is wrong with an option', () => {
  expect(() => readOptions(['--learners', 'many'])).toThrow('--learners must be a whole number between 1 and 2000.');
  expect(() => readOptions(['--seconds', '601'])).toThrow('--seconds must be a whole number between 1 and 600.');
  expect(() => readOptions(['--habits', 'wild'])).toThrow('--habits must be busy, calm or exam.');
  expect(() => readOptions(['--language', 'java'])).toThrow('--language must be typescript, javascript, python or go.');
  expect(() => readOptions(['--kata', 'chess'])).toThrow('--kata must be logical-clocks, ');
  expect(() => readOptions(['--machines', '2', '--against', 'main'])).toThrow('leave out --machines.');
  expect(() => readOptions(['--only', 'costs,fun'])).toThrow('--only must be costs or lesson');
  expect(() => readOptions(['--only', 'costs', '--kill'])).toThrow('--kill needs the lesson; leave out --only.');
  expect(() => readOptions(['--only', 'lesson', '--against', 'main', '--kill'])).toThrow('leave out --kill.');
  expect(() => readOptions(['--fast'])).toThrow('the options are --learners N');
});
