import { expect, test } from 'vitest';
import type { FolderCheck } from '#contract/folder/steps.ts';
import type { Suite } from '../kit.d.ts';
import type { Played } from './play/findings.ts';
import { described, echoing, lenient, toy } from './testing/toy.ts';

const description = described({ faults: ['reordering', 'loss', 'restarts'] });

function checked(check: Partial<FolderCheck>, source = echoing, authors: Suite = lenient) {
  const kata = toy(description, source, authors, [{ step: 1, stage: 'restarts', rules: ['fine'], ...check }]);
  const plays = kata.stages.flatMap(({ checks }) => checks!).flatMap(({ plays }) => plays());
  const historyOf = (play: (typeof plays)[number]) =>
    (kata.play(play) as { observed: Played }).observed.execution.clients.entries.map(({ witnessed }) => witnessed);
  return { ...kata, plays, historyOf };
}

test('a round’s requests come together on different nodes, and only once the round before is over', () => {
  const { plays, historyOf } = checked({ stage: 'loss', nodes: 3, requests: 'put+put,get' });
  const histories = plays.map(historyOf).filter((history) => history.length === 6);
  expect(histories.length).toBeGreaterThan(plays.length / 2);
  for (const history of histories) {
    expect(history.map((event) => event['operation'] ?? event.kind).join(' ')).toBe('put put reply reply get reply');
    expect(history[0]!.at).toBe(history[1]!.at);
    expect(history[0]!.node).not.toBe(history[1]!.node);
  }
});

test('after an unanswered round, the rest are left out', () => {
  const { plays, historyOf } = checked(
    { stage: 'calm', requests: 'put,get' },
    'export class Node { get() {} put() {} receive() {} }',
  );
  for (const play of plays) expect(historyOf(play)).toMatchObject([{ operation: 'put' }]);
});

test('a check’s schedules replay from their data, which may name only the kata’s operations', () => {
  const { plays, historyOf, fromData } = checked({ requests: 'put,get+get' });
  for (const play of plays) expect(historyOf(fromData(play.asData()))).toEqual(historyOf(play));
  expect(() => fromData([{ ...plays[0]!.asData()[0]!, requests: 'pop' }])).toThrow('an operation is unknown');
});

test('a check that asks for an operation which the suite never makes is the kata’s error', () => {
  const { plays, play } = checked({ requests: 'put' }, echoing, { ...lenient, request: () => ({ operation: 'get' }) });
  expect(() => play(plays[0]!)).toThrow(
    expect.objectContaining({ site: { error: expect.stringContaining('steps.md asks for `put`') } }),
  );
});

test('steps change nothing else in a verdict', () => {
  const authors: Suite = { ...lenient, eventually: { fine: ({ faults }) => faults.includes('loss') && 'It is lost.' } };
  const { steps, ...rest } = checked({ stage: 'loss', nodes: 2 }, echoing, authors).verdict(30);
  expect(steps).toMatchObject({ perStage: [1, 1, 2, 1], within: { stage: 'loss', held: 0 } });
  expect(rest).toEqual(toy(description, echoing, authors).verdict(30));
});
