import { expect, test } from 'vitest';
import { failedByBudget, overBudget, passedWith } from '#contract/testing/verdicts.ts';
import { verdictText } from './verdict-text.ts';

test('a broken budget prints a chart and the costliest nodes in place of events', () => {
  expect(verdictText(failedByBudget(overBudget(32)), { colours: false })).toMatchInlineSnapshot(`
    "◐ Not passed yet: 3 of 4 stages hold.

      ● calm     held
      ● loss     held
      ○ Goal: A  broken
      ● Goal: B  held

    Where partial credit applies, it counts 3 of 4 stages. Each goal earns its own share, in any order.

    Title of a (a)
      It went wrong.

      Messages sent by the costliest node, in the scene “A busy second”:
      0 s ▁▅█ 1 s
           ^^
      First seen over the limit at 0.5 s.

      Node  Group   Messages sent
      32    caches          3,200
      31    caches          3,100
      30    caches          3,000
      29    caches          2,900
      28    caches          2,800
      27 other nodes: 100 to 2,700 each

    1,000 schedules, 9,000 events, 400 ms · seed 7 · suite 0123456789ab"
  `);
});

test('a pass prints each cost beside its limit, and an author’s title cannot drive the terminal', () => {
  const budgets = [{ ...overBudget(1), title: 'Few\u001b[2J' }];
  const text = verdictText({ ...passedWith([]), budgets }, { colours: false });
  expect(text).toMatch(/Used +Limit\n +Few.* Messages sent by the costliest node +100 +150\n/);
  expect(text).not.toContain('\u001b');
});
