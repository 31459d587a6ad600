import { expect, test } from 'vitest';
import { storyLines } from '#content/testing/step-stories.ts';
import { faultNames } from '#contract/folder/stages.ts';
import { sampleLimits } from '#grader/kit/step-sample.ts';
import type { Suite } from '../kit.d.ts';
import { described, echoing, lenient, toy } from './testing/toy.ts';

const description = described({ faults: faultNames, survivors: 'majority' });
const sampleAt = (stage: string, source = echoing, authors: Suite = lenient, kata = description) =>
  toy(kata, source, authors, []).sample(stage);

test.for([
  ['calm', /name:put[^]*replies[^]*name:get.*$/],
  ['reordering', /n0 local[^]*n1 local[^]*n1 receive.*replies/],
  ['duplicates', /n0 receive again.*echo/],
  ['loss', /loses[^]*timer[^]*replies/],
  ['pauses', /n2 pause[^]*n2 resume/],
  ['crashes', /n2 crash.*forGood[^]*replies/],
  ['restarts', /n2 crash[^]*n2 restart[^]*n2 receive.*replies/],
] as const)('the sample of the stage %s shows the program cope with its fault', ([stage, pattern]) => {
  const sample = sampleAt(stage)!;
  expect(storyLines(sample)).toMatch(pattern);
  expect(sample.events.length).toBeLessThanOrEqual(sampleLimits.events);
  expect(sample.omitted).toBeUndefined();
});

test('only the stage of wrong clocks has them in its sample', () => {
  expect(sampleAt('clocks')!.clocks).toHaveLength(3);
  expect(sampleAt('crashes')!.clocks).toBeUndefined();
});

test('there is no sample if the fault finds nothing to strike, a rule breaks, or the program throws', () => {
  const silent = 'export class Node { get() {} put() {} receive() {} }';
  expect(sampleAt('calm', silent)).toBeDefined();
  expect(sampleAt('loss', silent)).toBeUndefined();
  expect(sampleAt('calm', silent, { ...lenient, eventually: { fine: () => 'It is not.' } })).toBeUndefined();
  expect(sampleAt('calm', silent.replace('put() {', 'put() { throw 1;'))).toBeUndefined();
});

test('heartbeats make way for the fault and the requests, and the sample says that some are left out', () => {
  const beating = echoing.replace(
    'env.send(env.id, { hello: true });',
    'const beat = () => { for (const to of env.peers) env.send(to, {}); env.setTimer(5, beat); }; beat();',
  );
  const sample = sampleAt('crashes', beating)!;
  expect(sample.events).toHaveLength(sampleLimits.events);
  expect(sample.omitted).toBeDefined();
  expect(storyLines(sample)).toMatch(/crash[^]*request:[^]*replies.*$/);
});
