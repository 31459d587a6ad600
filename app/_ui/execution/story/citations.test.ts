import { describe, expect, it } from 'vitest';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { causeNumber, citedParts } from './citations.ts';

const counterexample = (causes: number[], ats = [0, 1, 2, 3, 4, 5, 6, 7]): Counterexample => ({
  seed: 1,
  schedule: [],
  causes,
  violatedAt: causes.at(-1) ?? 0,
  shrunkFrom: 50,
  trace: { nodes: 2, events: ats.map((at) => ({ at, node: 0, kind: 'local', state: {} })) },
});
const written = (message: string, of: Counterexample) =>
  citedParts(message, of)
    .map((part) =>
      part.kind === 'text' ? part.text : `${part.word}${part.broken ? `<${part.number}>` : `(${part.number})`}`,
    )
    .join('');

describe('the causes of a violation', () => {
  it('a verdict numbers each cause where it mentions it, and marks the violation', () => {
    const message = 'Process 0 sent at tick 1 and process 1 received it at tick 4: 3 is not larger than 3.';
    expect(written(message, counterexample([1, 4]))).toBe(
      'Process 0 sent at tick 1(1) and process 1 received it at tick 4<2>: 3 is not larger than 3.',
    );
  });

  it('a cause’s number stays on one line with the word before it', () => {
    expect(citedParts('Received at tick 4: too late.', counterexample([4]))).toEqual([
      { kind: 'text', text: 'Received at tick ' },
      { kind: 'cause', word: '4', number: 1, event: 4, broken: true },
      { kind: 'text', text: ': too late.' },
    ]);
  });

  it('a time, its unit and its cause’s number stay on one line', () => {
    expect(citedParts('Voted at 41.7 ms for node 2.', counterexample([0], [41.7]))).toEqual([
      { kind: 'text', text: 'Voted at ' },
      { kind: 'cause', word: '41.7 ms', number: 1, event: 0, broken: true },
      { kind: 'text', text: ' for node 2.' },
    ]);
  });

  it('a longer number is not mistaken for a cause', () => {
    expect(written('At tick 0: at tick 12, then at tick 1.', counterexample([1]))).toBe(
      'At tick 0: at tick 12, then at tick 1<1>.',
    );
  });

  it('a sentence may cite a cause by its event or by its time', () => {
    expect(written('It said event 2 was before event 5.', counterexample([2, 5]))).toBe(
      'It said event 2(1) was before event 5<2>.',
    );
    expect(written('Voted at 168 ms and at 186 ms.', counterexample([0, 1], [168, 186]))).toBe(
      'Voted at 168 ms(1) and at 186 ms<2>.',
    );
  });

  it('two simultaneous causes get separate numbers', () => {
    expect(written('Node 0 at 177 ms, and node 1 at 177 ms.', counterexample([0, 1], [177, 177]))).toBe(
      'Node 0 at 177 ms(1), and node 1 at 177 ms<2>.',
    );
  });

  it('a cited time may have a decimal point', () => {
    expect(written('At 1417 ms nothing; late at 1417 ms, at 14.7 ms.', counterexample([0], [14.7]))).toBe(
      'At 1417 ms nothing; late at 1417 ms, at 14.7 ms<1>.',
    );
  });

  it('causes that the sentence does not mention follow at its end', () => {
    expect(written('Nothing is cited.', counterexample([3]))).toBe('Nothing is cited.<1>');
  });

  it('the causes’ numbers go where the judge says, regardless of the wording', () => {
    const message = 'Request A moved money at 16 ms and was killed at 136 ms, and nobody heard.';
    const cited = [message.indexOf(' and was'), message.indexOf(', and nobody')];
    expect(written(message, { ...counterexample([0, 1], [136, 136]), cited })).toBe(
      'Request A moved money at 16 ms(1) and was killed at 136 ms<2>, and nobody heard.',
    );
  });

  it('the page searches for the causes if the judge’s positions do not fit the sentence', () => {
    for (const cited of [[], [900], [0], [12, 14]])
      expect(written('It came at 8 ms.', { ...counterexample([0], [8]), cited })).toBe('It came at 8 ms<1>.');
  });

  it('the page finds a cause by its time in any format, not by its order', () => {
    expect(
      written(
        'It came at 10.2 s, and at 2 min 30 s, at 24 h 1 min.',
        counterexample([2, 0, 1], [10_152, 150_024, 86_460_000]),
      ),
    ).toBe('It came at 10.2 s(2), and at 2 min 30 s<3>, at 24 h 1 min(1).');
  });

  it('a cause keeps one number, however often the sentence cites it', () => {
    expect(
      written('A vote came at 196.9 ms, and node 0 led at 196.9 ms.', counterexample([3, 3], [0, 1, 2, 196.9])),
    ).toBe('A vote came at 196.9 ms<1>, and node 0 led at 196.9 ms<1>.');
    expect([4, 7, 1].map((event) => causeNumber([4, 4, 7], event))).toEqual([1, 2, 0]);
  });
});
