import { expect, it } from 'vitest';
import type { Prose } from '#contract/attempt/draft.ts';
import { emptyAnalysis, proseOf, withAnswer } from '../analysis/analysis-draft.ts';
import { analysisShape, textShape } from './prose-shape.ts';

const incident = 'github-2018-10-21';

it('two tabs merge an analysis’s answers, quotation and claims', () => {
  const shape = analysisShape(incident);
  const prose = proseOf({
    ...withAnswer(emptyAnalysis(incident), 1, 'Two. [[quorums]]'),
    quotation: 'a line',
    claims: ['reliable', 'quorums', 'overload'],
  });
  const texts = shape.read(prose);
  expect(texts.slice(0, 9)).toEqual(['', 'Two. [[quorums]]', '', '', '', '', 'a line', 'The network is reliable', '']);
  expect(texts).toHaveLength(shape.names.length);
  expect(shape.write(texts)).toEqual(prose);
});

it('malformed prose and an analysis of another incident read as empty', () => {
  const shape = analysisShape(incident);
  const others: (Prose | null)[] = [
    null,
    {},
    { incident: 'another', answers: ['x'] },
    { incident, answers: 'x', quotation: ['y'] },
  ];
  for (const prose of others) expect(shape.read(prose)).toEqual(Array(13).fill(''));
});

it('a one-field draft reads only its own field, and treats malformed prose as empty', () => {
  const shape = textShape('sentence', 'Your sentence');
  expect(shape.read({ sentence: 'A leader\u0000.' })).toEqual(['A leader\u0000.']);
  const others: (Prose | null)[] = [null, {}, { sentence: ['x'] }, { argument: 'x' }];
  for (const prose of others) expect(shape.read(prose)).toEqual(['']);
  expect(shape.write(['x'])).toEqual({ sentence: 'x' });
});
