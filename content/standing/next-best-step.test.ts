import { expect, it } from 'vitest';
import { catalogue } from '../catalogue.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  returned,
  selfAssessed,
  submission,
} from '../testing/work-items.ts';
import { neededSteps, nextBestStep, stepForKata } from './next-best-step.ts';
import { requirementsOf } from './standard.ts';
import type { WorkItem } from './work.ts';

const next = (...work: WorkItem[]) => nextBestStep(requirementsOf(work), catalogue);
const pass = (kata: string, mode: 'timed' | 'from-memory' = 'timed') => submission(attempt(kata, mode));
const paid = () => {
  const started = attempt('idempotent-payments', 'timed');
  return [submission(started), argument(started)];
};
const analysed = (incident: string, review = accepted) =>
  analysis(attempt('outage-postmortem', 'timed', { incident }), { review });
const explained = (...katas: string[]) => katas.map((kata) => explanation(kata, { review: accepted }));
const clocksMet = [pass('logical-clocks'), pass('logical-clocks', 'from-memory')];
const everySentence = explained(...catalogue.map(({ slug }) => slug));

it('a new learner’s next step is to practise the first kata', () => {
  expect(next()).toEqual({
    kind: 'begin',
    kata: 'logical-clocks',
    title: 'Lamport and vector clocks',
    text: 'Read the idea, then write the code at your own pace. Practice has no time limit.',
    act: 'Open kata',
    href: '/katas/logical-clocks?start=practice',
  });
});

it('the next step offers a timed attempt only after a pass that was not given up', () => {
  const failed = submission(attempt('logical-clocks', 'timed'), { outcome: 'failed' });
  const givenUp = submission(attempt('logical-clocks', 'timed', { end: 'abandoned' }));
  expect(next(failed, givenUp).href).toBe('/katas/logical-clocks?start=practice');
  expect(next(submission(attempt('logical-clocks', 'practice')))).toMatchObject({
    act: 'Timed, 20 min',
    href: '/katas/logical-clocks?start=timed',
  });
});

it('the next step moves on to an untouched requirement before repeating the first kata from memory', () => {
  expect(next(pass('logical-clocks'))).toMatchObject({ kata: 'raft-election', act: 'Open kata' });
});

it('the next step is the repetition from memory once every requirement is begun', () => {
  const begun = [pass('logical-clocks'), pass('raft-election'), ...paid(), analysed('a'), analysed('b')];
  expect(next(...begun, ...everySentence)).toMatchObject({
    kind: 'begin',
    act: 'From memory, 20 min',
    href: '/katas/logical-clocks?start=from-memory',
  });
});

it('the next step asks for a timed attempt if the pass from memory is done', () => {
  const begun = [pass('logical-clocks', 'from-memory'), pass('raft-election'), ...paid(), analysed('a'), analysed('b')];
  expect(next(...begun, ...everySentence).href).toBe('/katas/logical-clocks?start=timed');
});

it('the next step asks for a kata’s explanation as soon as its requirement is met', () => {
  expect(next(...clocksMet)).toMatchObject({ kind: 'explain', href: '/explanations/logical-clocks' });
  expect(next(...clocksMet, explanation('logical-clocks'))).toMatchObject({ kind: 'begin', kata: 'raft-election' });
});

it('the next step sends a learner with a pass but no argument back to the running attempt', () => {
  const running = attempt('idempotent-payments', 'timed', { end: null, endedAt: null });
  expect(next(submission(running))).toMatchObject({ kind: 'resume', href: '/katas/idempotent-payments' });
  expect(next(submission({ ...running, end: 'expired' }))).toMatchObject({ kind: 'begin', kata: 'logical-clocks' });
});

it('the next step puts self-assessment first, then returned work', () => {
  const own = analysed('a', { kind: 'waiting', for: 'writer' });
  const back = explanation('raft-election', { review: returned });
  expect(next(own, back)).toMatchObject({ kind: 'assess', href: `/writings/${own.id}` });
  expect(next(analysed('a', selfAssessed), back)).toMatchObject({
    kind: 'revise',
    href: '/explanations/raft-election',
  });
});

it('the next step offers another incident while an analysis awaits review', () => {
  const rest = [...clocksMet, pass('raft-election'), ...paid(), ...everySentence];
  const unread = analysed('a', { kind: 'waiting', for: 'instructor' });
  expect(next(...rest, unread)).toMatchObject({ act: 'Choose an incident', href: '/katas/outage-postmortem' });
  expect(next(...rest, unread, analysed('b'))).toMatchObject({ kind: 'wait', kata: null });
});

it('the next step never leads to a locked kata', () => {
  const onlyClocks = catalogue.map((kata) => ({ ...kata, isLocked: kata.slug !== 'logical-clocks' }));
  const step = nextBestStep(requirementsOf([...clocksMet, ...explained('logical-clocks')]), onlyClocks);
  expect(step).toMatchObject({ kind: 'wait', href: '/spotting' });
  expect(step.title).toBe('The remaining katas aren’t open yet');
});

it('the next step leads to the record of completion once all is met', () => {
  const all = [...clocksMet, pass('raft-election'), ...paid(), analysed('a'), analysed('b'), ...everySentence];
  expect(next(...all)).toMatchObject({ kind: 'complete', href: '/standing#record' });
});

it('the next step names the explanation so that it cannot be mistaken for the kata', () => {
  expect(next(...clocksMet).title).toBe('Explain Lamport and vector clocks');
});

it('checking an argument is never a step, because the standard does not need it', () => {
  const started = attempt('idempotent-payments', 'timed');
  const own = argument(started, { review: { kind: 'waiting', for: 'writer' } });
  const rest = [pass('raft-election'), analysed('a'), analysed('b'), ...everySentence, submission(started), own];
  const steps = neededSteps(requirementsOf([...rest, pass('logical-clocks')], catalogue), catalogue);
  expect(steps.map(({ step }) => step.href)).toEqual(['/katas/logical-clocks?start=from-memory']);
  expect(next(...rest, ...clocksMet).kind).toBe('complete');
});

it('the next step asks to revise a returned analysis only if the requirement still needs it', () => {
  const unread = analysed('a', { kind: 'waiting', for: 'instructor' });
  expect(next(analysed('a'), analysed('b', returned)).kind).toBe('revise');
  expect(next(analysed('a'), analysed('a', returned)).kind).toBe('begin');
  expect(next(unread, analysed('b'), analysed('c', returned)).kind).toBe('begin');
});

it('a pass offers a step for each requirement, starting with that kata’s explanation', () => {
  const steps = neededSteps(requirementsOf([pass('logical-clocks')], catalogue), catalogue, 'logical-clocks');
  const firsts = [...Map.groupBy(steps, ({ standing }) => standing).values()].map(([first]) => first!);
  expect(firsts.map(({ standing, step }) => [standing.requirement.number, step.href])).toEqual([
    [5, '/explanations/logical-clocks'],
    [2, '/katas/raft-election?start=practice'],
    [3, '/katas/idempotent-payments?start=practice'],
    [4, '/katas/outage-postmortem'],
    [1, '/katas/logical-clocks?start=from-memory'],
  ]);
});

it('the next step returns to a running attempt only while its argument is too short', () => {
  const running = attempt('idempotent-payments', 'timed', { end: null, endedAt: null });
  expect(next(submission(running), argument(running, { words: 49 })).kind).toBe('resume');
  expect(next(submission(running), argument(running, { words: 50 })).kind).toBe('explain');
});

it('a kata’s own step is its requirement, then its explanation, then nothing', () => {
  const stepAfter = (...work: WorkItem[]) => stepForKata(requirementsOf(work), catalogue, 'raft-election')?.step;
  expect(stepAfter()).toMatchObject({ kind: 'begin', kata: 'raft-election' });
  expect(stepAfter(pass('raft-election'))).toMatchObject({ kind: 'explain', kata: 'raft-election' });
  expect(stepAfter(pass('raft-election'), ...everySentence)).toBeUndefined();
});

it('a step about a text names its kata, because other katas’ pages show it too', () => {
  const back = explanation('logical-clocks', { review: returned });
  const own = explanation('raft-election', { review: { kind: 'waiting', for: 'writer' } });
  expect(next(back).title).toBe('Revise your sentence for Lamport and vector clocks');
  expect(next(own).title).toBe('Check your sentence for Raft leader election');
});
