import { describe, expect, it } from 'vitest';
import { isOutOfOrder, mergePlans, noDates } from './plan.ts';
import type { KataDates, Plan } from './plan.ts';

const plan = (clocks: Partial<KataDates>, raft: Partial<KataDates> = {}, zone = 'UTC'): Plan => ({
  zone,
  katas: { clocks: { ...noDates, ...clocks }, raft: { ...noDates, ...raft } },
});
const [friday, monday, tuesday] = ['2027-02-12T23:59', '2027-02-15T23:59', '2027-02-16T23:59'];

describe('two instructors who change dates at once', () => {
  const seen = plan({ due: friday });

  it('both keep what only one of them changed', () => {
    const merged = mergePlans(seen, plan({ due: monday }), plan({ due: friday }, { due: tuesday }, 'Asia/Taipei'));
    expect(merged).toEqual({ plan: plan({ due: monday }, { due: tuesday }, 'Asia/Taipei'), conflicts: [] });
  });

  it('are told if both changed the same date, unless they agree', () => {
    const conflict = { plan: plan({ due: tuesday }), conflicts: [{ kata: 'clocks', role: 'due' }] };
    expect(mergePlans(seen, plan({ due: monday }), plan({ due: tuesday }))).toEqual(conflict);
    expect(mergePlans(seen, plan({}), plan({ due: tuesday }))).toEqual(conflict);
    expect(mergePlans(seen, plan({ due: monday }), plan({ due: monday })).conflicts).toEqual([]);
  });

  it('are told if both chose another zone', () => {
    const [mine, theirs] = [plan({ due: friday }, {}, 'Asia/Taipei'), plan({ due: friday }, {}, 'Europe/Paris')];
    expect(mergePlans(seen, mine, theirs)).toEqual({ plan: theirs, conflicts: ['zone'] });
  });
});

it('a kata is due after it opens', () => {
  expect(isOutOfOrder({ opens: monday, due: friday })).toBe(true);
  expect(isOutOfOrder({ opens: friday, due: friday })).toBe(true);
  expect(isOutOfOrder({ opens: friday, due: monday })).toBe(false);
  expect(isOutOfOrder({ opens: null, due: friday })).toBe(false);
});
