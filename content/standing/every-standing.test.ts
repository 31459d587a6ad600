/** Whichever requirements are open, the next step and each kata's own step lead to the standard. */
import { expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { nextBestStep, stepForKata } from './next-best-step.ts';
import { standingOf } from './standard.ts';
import type { ReviewState, WorkItem } from './work.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  returned,
  submission,
  waiting,
} from '../testing/work-items.ts';
import type { Mode } from '#contract/attempt/attempt.ts';

/** A learner's work on one requirement, and the link that each kata then needs. */
type State = [work: WorkItem[], needs: Record<string, string>];

const slugs = ['logical-clocks', 'raft-election', 'idempotent-payments', 'outage-postmortem'] as const;
const [clocks, raft, payments, postmortem] = slugs;
const toAssess: ReviewState = { kind: 'waiting', for: 'writer' };

const pass = (kata: string, mode: Mode) => submission(attempt(kata, mode));
const start = (kata: string, mode: Mode) => ({ [kata]: `/katas/${kata}?start=${mode}` });
const analysed = (incident: string, review: ReviewState) =>
  analysis(attempt(postmortem, 'timed', { incident }), { review });
const explained = (katas: readonly string[]) => katas.map((kata) => explanation(kata, { review: accepted }));
const unexplained = (katas: readonly string[]) =>
  Object.fromEntries(katas.map((kata) => [kata, `/explanations/${kata}`]));

const remembered = () => submission(attempt(clocks, 'from-memory'), { part: 'process' });
const paid = attempt(payments, 'timed');
const sentBack = analysed('b', returned);
const unassessed = analysed('b', toAssess);
const choose = { [postmortem]: `/katas/${postmortem}` };

const statesPerRequirement: State[][] = [
  [
    [[], start(clocks, 'practice')],
    [[pass(clocks, 'practice')], start(clocks, 'timed')],
    [[pass(clocks, 'timed')], start(clocks, 'from-memory')],
    [[remembered(), remembered()], start(clocks, 'timed')],
    [[pass(clocks, 'timed'), remembered()], {}],
  ],
  [
    [[], start(raft, 'practice')],
    [[pass(raft, 'practice')], start(raft, 'timed')],
    [[pass(raft, 'timed')], {}],
  ],
  [
    [[], start(payments, 'practice')],
    [[pass(payments, 'timed')], start(payments, 'timed')],
    // Assessing the argument is optional.
    [[submission(paid), argument(paid, { review: toAssess })], {}],
  ],
  [
    [[], choose],
    [[analysed('a', accepted)], choose],
    [[analysed('a', accepted), sentBack], { [postmortem]: `/writings/${sentBack.id}` }],
    [[analysed('a', accepted), unassessed], { [postmortem]: `/writings/${unassessed.id}` }],
    [[analysed('a', accepted), analysed('b', waiting), analysed('c', returned)], {}],
    [[analysed('a', accepted), analysed('b', accepted)], {}],
  ],
  [
    [[], unexplained(slugs)],
    [explained([clocks, payments]), unexplained([raft, postmortem])],
    [[...explained(slugs.slice(1)), explanation(clocks, { review: returned })], unexplained([clocks])],
    [explained(slugs), {}],
  ],
];

const combinations = statesPerRequirement.reduce<State[][]>(
  (before, states) => before.flatMap((chosen) => states.map((state) => [...chosen, state])),
  [[]],
);

const learners = combinations.map((states) => {
  const work = states.flatMap(([own]) => own).toSorted((a, b) => a.at.getTime() - b.at.getTime());
  const needs = states.map(([, links]) => links);
  return { needs, needed: needs.flatMap((links) => Object.values(links)), ...standingOf(work, catalogue) };
});

test('the next step is one that the standard needs', () => {
  expect(learners).toHaveLength(5 * 3 * 3 * 6 * 4);
  for (const { needed, met, requirements } of learners) {
    const step = nextBestStep(requirements, catalogue);
    if (needed.length > 0) expect(needed).toContain(step.href);
    else expect(step.kind).toBe(met === 5 ? 'complete' : 'wait');
  }
});

test('each row offers the step for its kata’s requirement, then its explanation, then nothing', () => {
  for (const { requirements, needs } of learners)
    expect(slugs.map((slug) => stepForKata(requirements, catalogue, slug)?.step.href)).toEqual(
      slugs.map((slug) => needs.find((links) => slug in links)?.[slug]),
    );
});
