import type { ComponentProps } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { failedByBudget, overBudget, passedWith, stagesWithGoals } from '#contract/testing/verdicts.ts';
import { changesSince, baselineOf } from '#contract/verdict/change.ts';
import { firstToStepThrough } from '../step-through.tsx';
import { VerdictView } from '../verdict-view.tsx';

const links = { submission: 's', createdAt: 0, edited: 0, lineNow: (line: number) => line, onReveal: () => undefined };
type Shown = Pick<ComponentProps<typeof VerdictView>, 'verdict' | 'solutionCosts'>;
const markup = (shown: Shown): string => renderToStaticMarkup(<VerdictView {...shown} {...links} />);
const words = (shown: Shown): string => markup(shown).replace(/(<[^>]+>|\s)+/g, ' ');

it('a broken budget shows a chart and the costliest nodes, and nothing to step through', () => {
  const verdict = failedByBudget(overBudget(32));
  expect(markup({ verdict })).toContain(
    'from 0 s to 1 s: 3,200, with a limit of 150. First seen over the limit at 0.5 s.',
  );
  expect(words({ verdict })).toMatch(/Node Group Messages sent 32 caches 3,200 , over the limit 31 caches/);
  expect(words({ verdict })).toMatch(/27 other nodes 100 to 2,700 each .* 1 servers 100 Details/);
  expect(words({ verdict })).not.toContain('Step through');
  expect(firstToStepThrough(verdict)).toBeNull();
});

it('a budget of nothing, broken at once, still has a chart', () => {
  const verdict = failedByBudget({ ...overBudget(1), max: 0, overTime: [{ at: 0, used: 100 }] });
  expect(markup({ verdict })).not.toMatch(/NaN|Infinity/);
});

it('a verdict says that a broken goal costs only its own share', () => {
  const verdict = failedByBudget(overBudget(3));
  expect(words({ verdict })).toMatch(
    /3 of 4 stages passed.*Goal: A broken Goal: B passed .*counts 3 of 4 stages\. Each goal/,
  );
  const both = { ...verdict, stages: stagesWithGoals('held', 'held', 'broken', 'broken') };
  expect(words({ verdict: both })).toContain('Goal: A broken Goal: B broken');
  const passed = { ...passedWith([]), schedules: 1, stages: stagesWithGoals('held', 'held', 'held', 'held') };
  expect(changesSince(baselineOf(passed), both)).toEqual([{ kind: 'lost', what: 'A · B' }]);
});

it('a verdict says that goals wait for the last fault', () => {
  const stages = stagesWithGoals('broken', 'broken', 'broken', 'broken').with(0, {
    id: 'calm',
    title: 'calm',
    outcome: 'broken',
    earns: true,
  });
  expect(words({ verdict: { ...failedByBudget(overBudget(3)), stages } })).toMatch(
    /Goal: A to come .*counts 1 of 4 stages, .* “loss” must pass, and only then do the goals count/,
  );
});

it('a pass shows its costs beside the limits, and beside the solutions’ if it has them', () => {
  const verdict = { ...passedWith([]), budgets: [{ ...overBudget(1), used: 1_204.5, max: 2_000 }] };
  const row = 'Few messages Messages sent by the costliest node 1,204.5 2,000';
  expect(words({ verdict })).toContain(`Budget Used Limit ${row} Details`);
  expect(words({ verdict, solutionCosts: { a: { least: 8, most: 12.5 } } })).toContain(`Solutions ${row} 8 to 12.5`);
});
