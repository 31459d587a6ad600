import { describe, expect, it } from 'vitest';
import { languages } from '#contract/language/languages.ts';
import { firstTermsOf, mergePlans, type KataTerms, type Plan } from './plan.ts';

const usual = firstTermsOf({ required: true });
const plan = (clocks: Partial<KataTerms>, raft: Partial<KataTerms> = {}, zone = 'UTC'): Plan => ({
  closedUntilPass: true,
  zone,
  languages,
  katas: { clocks: { ...usual, ...clocks }, raft: { ...usual, ...raft } },
});
const friday = '2027-02-12T23:59';
const monday = '2027-02-15T23:59';
const tuesday = '2027-02-16T23:59';

describe('simultaneous changes to a course', () => {
  const seen = plan({ due: friday });

  it('a change by only one of two instructors is kept', () => {
    const merged = mergePlans(seen, plan({ due: monday }), plan({ due: friday }, { due: tuesday }, 'Asia/Taipei'));
    expect(merged).toEqual({ plan: plan({ due: monday }, { due: tuesday }, 'Asia/Taipei'), conflicts: [] });
  });

  it('two instructors are told if they changed the same date differently', () => {
    const conflict = { plan: plan({ due: tuesday }), conflicts: [{ kata: 'clocks', term: 'due' }] };
    expect(mergePlans(seen, plan({ due: monday }), plan({ due: tuesday }))).toEqual(conflict);
    expect(mergePlans(seen, plan({}), plan({ due: tuesday }))).toEqual(conflict);
    expect(mergePlans(seen, plan({ due: monday }), plan({ due: monday })).conflicts).toEqual([]);
  });

  it('two instructors are told if both changed the time zone', () => {
    const mine = plan({ due: friday }, {}, 'Asia/Taipei');
    const theirs = plan({ due: friday }, {}, 'Europe/Paris');
    expect(mergePlans(seen, mine, theirs)).toEqual({ plan: theirs, conflicts: ['zone'] });
  });

  it('two instructors’ checkbox changes are merged, but changes to the same points conflict', () => {
    const mine: Plan = { ...plan({ due: friday, points: 10 }, { isSet: false }), languages: ['javascript', 'python'] };
    const theirs: Plan = {
      ...plan({ due: friday, points: 20 }, { locked: true }),
      languages: ['typescript', 'python'],
    };
    expect(mergePlans(seen, mine, theirs)).toEqual({
      plan: { ...plan({ due: friday, points: 20 }, { isSet: false, locked: true }), languages: ['python'] },
      conflicts: [{ kata: 'clocks', term: 'points' }],
    });
  });
});
