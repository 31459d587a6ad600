import { expect, test } from 'vitest';
import { chargedTwice, twoLeaders } from '../testing/executions.ts';
import { layoutSpaceTime } from './layout.ts';
import { legendOf } from './legend.ts';
import { soFar } from './so-far.ts';

const wide = { size: 'full', width: 806 } as const;
const told = (layout: ReturnType<typeof layoutSpaceTime>) => legendOf(layout, 806).entries.map(({ text }) => text);

test('the legend explains the signs that occur, and no others', () => {
  const election = told(layoutSpaceTime(twoLeaders.trace, { ...wide, ...twoLeaders }));
  const lanes = ['candidate', 'leader'];
  const messages = ['refused', 'in flight', 'lost'];
  expect(election).toEqual([...lanes, 'what led to it', 'the other leader', ...messages, 'cut off', 'paused']);
  const payments = told(layoutSpaceTime(chargedTwice.trace, { ...wide, ...chargedTwice }));
  expect(payments).toEqual(expect.arrayContaining(['claim', 'money moved', 'the first charge']));
  expect(payments).not.toContain('candidate');
});

test('the legend omits “what led to it” if nothing led to the violation', () => {
  const trace = { nodes: 2, events: [{ at: 0, node: 0, kind: 'local', state: {} }] } as const;
  expect(
    told(layoutSpaceTime({ ...trace, events: [...trace.events] }, { ...wide, violatedAt: 0, causes: [0] })),
  ).toEqual([]);
});

test('the legend gives nothing away while a class steps through an execution', () => {
  const layout = layoutSpaceTime(twoLeaders.trace, { ...wide, ...twoLeaders });
  expect(told(soFar(layout, 3))).toEqual([]);
  expect(told(soFar(layout, twoLeaders.trace.events.length))).not.toContain('what led to it');
});

test('the legend wraps on a phone, and stays within the diagram’s width', () => {
  const layout = layoutSpaceTime(twoLeaders.trace, { size: 'mini', width: 374, ...twoLeaders });
  const { entries, height } = legendOf(layout, 374);
  expect(new Set(entries.map(({ y }) => y)).size).toBeGreaterThan(1);
  expect(Math.max(...entries.map(({ x }) => x))).toBeLessThan(330);
  expect(Math.max(...entries.map(({ y }) => y))).toBeLessThan(height);
});
