import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { PromiseMaker } from '#contract/judge/judge-session.ts';
import { directMicrotasks, DirectPromise } from './direct-promise.ts';

async function heardWith(Maker: PromiseMaker, settle: () => unknown): Promise<string[]> {
  const heard: string[] = [];
  const note = (who: string) => (outcome: unknown) => void heard.push(`${who}: ${String(outcome)}`);
  const first = Maker.withResolvers<number>();
  const second = Maker.withResolvers<number>();
  second.promise.then(note('wrongly resolved'), note('second'));
  first.promise.then((value) => {
    second.reject('refused');
    first.promise.then(note('late'));
    note('first')(value);
  });
  Maker.resolve(first.promise).then(note('the same'));
  Maker.resolve('plain').then(note('a value'));
  new Maker(() => {
    throw new Error('no start');
  }).then(note('wrongly resolved'), note('thrown'));
  first.resolve(1);
  first.resolve(2);
  first.reject('too late');
  heard.push('nothing yet');
  await settle();
  return heard;
}

test('direct promises call their callbacks in the same order as JavaScript’s', async () => {
  const heard = await heardWith(DirectPromise, () => directMicrotasks.run());
  expect(heard).toEqual(await heardWith(Promise, setImmediate));
  expect(heard).toEqual([
    'nothing yet',
    'a value: plain',
    'thrown: Error: no start',
    'first: 1',
    'the same: 1',
    'second: refused',
    'late: 1',
  ]);
});

test('a callback that throws leaves no other for the next execution', () => {
  const heard: unknown[] = [];
  DirectPromise.resolve(1).then(() => {
    DirectPromise.resolve(2).then((value) => heard.push(value));
    throw new Error('our bug');
  });
  expect(() => directMicrotasks.run()).toThrow('our bug');
  directMicrotasks.run();
  expect(heard).toEqual([]);
});
