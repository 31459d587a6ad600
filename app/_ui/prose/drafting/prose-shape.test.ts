import { expect, it } from 'vitest';
import type { Prose } from '#contract/attempt/draft.ts';
import { emptyAnalysis, proseOf, withAnswer } from '../analysis/analysis-draft.ts';
import { analysisShape, textShape } from './prose-shape.ts';

const incident = 'github-2018-10-21';

it('an analysis is edited as seven fields, and takes its concepts from their citations', () => {
  const shape = analysisShape(incident);
  const prose = proseOf({ ...withAnswer(emptyAnalysis(incident), 1, 'Two. [[quorums]]'), quotation: 'a line' });
  const texts = shape.read(prose);
  expect(texts).toEqual(['', 'Two. [[quorums]]', '', '', '', '', 'a line']);
  expect(texts).toHaveLength(shape.names.length);
  expect(shape.write(texts)).toEqual(prose);
  expect(shape.write(['[[consensus]]'].concat(texts.slice(1)))['concepts']).toEqual(['consensus', 'quorums']);
});

it('malformed prose and an analysis of another incident read as empty', () => {
  const shape = analysisShape(incident);
  const others: (Prose | null)[] = [
    null,
    {},
    { incident: 'another', answers: ['x'] },
    { incident, answers: 'x', quotation: ['y'] },
  ];
  for (const prose of others) expect(shape.read(prose)).toEqual(['', '', '', '', '', '', '']);
});

it('a one-field draft reads only its own field, and treats malformed prose as empty', () => {
  const shape = textShape('sentence', 'Your sentence');
  expect(shape.read({ sentence: 'A leader\u0000.' })).toEqual(['A leader\u0000.']);
  const others: (Prose | null)[] = [null, {}, { sentence: ['x'] }, { argument: 'x' }];
  for (const prose of others) expect(shape.read(prose)).toEqual(['']);
  expect(shape.write(['x'])).toEqual({ sentence: 'x' });
});
