/** Tests the completion standard as docs/learn/learning.md states it. Each sentence heads the cases that check it. */
import { describe, expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { catalogue } from '../catalogue.ts';
import {
  accepted,
  afterDeadline,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  returned,
  selfAssessed,
  submission,
  waiting,
} from '../testing/work-items.ts';
import { standard, standingOf } from './standard.ts';
import type { WorkItem } from './work.ts';

const clocks = 'logical-clocks';
const raft = 'raft-election';
const payments = 'idempotent-payments';
const postmortem = 'outage-postmortem';

const requirement = (number: 1 | 2 | 3 | 4 | 5, ...work: WorkItem[]) =>
  standingOf(work, catalogue).requirements[number - 1]!;
const state = (number: 1 | 2 | 3 | 4 | 5, ...work: WorkItem[]) => {
  const { state, have, need } = requirement(number, ...work);
  return `${state}, ${have} of ${need}`;
};
/** Why each piece of evidence does not count, or that it does. */
const countings = (number: 1 | 2 | 3 | 4 | 5, ...work: WorkItem[]) =>
  requirement(number, ...work).evidence.map(({ counting }) =>
    counting.kind === 'does-not-count' ? counting.why : counting.kind,
  );
const passed = (kata: string, mode: 'timed' | 'from-memory' | 'practice' = 'timed') => submission(attempt(kata, mode));

it('the standard has five requirements, in order', () => {
  expect(standard.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5]);
  const nobody = standingOf([], catalogue);
  expect(nobody.requirements.map(({ state, have }) => [state, have])).toEqual(Array(5).fill(['open', 0]));
  expect([nobody.met, nobody.waiting]).toEqual([0, 0]);
});

describe('passes that count', () => {
  it.each(['timed', 'from-memory'] as const)('a pass in a %s attempt counts', (mode) => {
    expect(countings(2, passed(raft, mode))).toEqual(['counts']);
  });
  it('a pass counts up to the last millisecond of the 3 s of grace', () => {
    expect(graceMs).toBe(3000);
    const started = attempt(raft, 'timed');
    expect(countings(2, submission(started, { at: afterDeadline(started, 0) }))).toEqual(['counts']);
    expect(countings(2, submission(started, { at: afterDeadline(started, graceMs) }))).toEqual(['counts']);
    expect(countings(2, submission(started, { at: afterDeadline(started, graceMs + 1) }))).toEqual(['overtime']);
  });
  it('extra time extends the limit', () => {
    const started = attempt(raft, 'timed');
    const granted = { ...started, deadlineAt: afterDeadline(started, 600_000) };
    expect(countings(2, submission(granted, { at: afterDeadline(started, 599_999) }))).toEqual(['counts']);
  });
  it('the last draft counts when the deadline submits it', () => {
    const started = attempt(raft, 'timed', { end: 'expired' });
    expect(countings(2, submission(started, { at: afterDeadline(started, 0) }))).toEqual(['counts']);
  });
  it('only passes count', () => {
    for (const outcome of ['failed', 'crashed', 'exhausted', 'rejected'] as const)
      expect(countings(2, submission(attempt(raft, 'timed'), { outcome }))).toEqual(['not-passed']);
    for (const outcome of ['queued', 'running'] as const)
      expect(countings(2, submission(attempt(raft, 'timed'), { outcome }))).toEqual(['being-judged']);
  });
  it('a pass counts for its own kata alone', () => {
    expect(state(2, passed(clocks), passed(payments))).toBe('open, 0 of 1');
  });
});

describe('practice and overtime', () => {
  it('a practice pass is shown as evidence, but does not count', () => {
    expect(state(2, passed(raft, 'practice'))).toBe('open, 0 of 1');
    expect(countings(2, passed(raft, 'practice'))).toEqual(['practice']);
  });
  it('counted evidence comes first, by speed, then the rest, newest first and with a reason', () => {
    const slow = attempt(raft, 'timed');
    const quick = attempt(raft, 'timed');
    const late = attempt(raft, 'timed');
    const evidence = requirement(
      2,
      submission(attempt(raft, 'timed'), { outcome: 'failed' }),
      submission(late, { at: afterDeadline(late, graceMs + 1) }),
      submission(slow, { at: into(slow, 40) }),
      submission(quick, { at: into(quick, 30) }),
      passed(raft, 'practice'),
    ).evidence;
    expect(evidence.map(({ counting }) => ('why' in counting ? counting.why : counting.kind))).toEqual([
      'counts',
      'counts',
      'practice',
      'not-passed',
      'overtime',
    ]);
    expect(evidence[0]).toMatchObject({ attempt: quick });
  });
  it('an attempt that was given up counts for nothing', () => {
    expect(countings(2, submission(attempt(raft, 'timed', { end: 'abandoned' })))).toEqual(['given-up']);
  });
  it('later submissions in the same attempt do not undo a pass in time', () => {
    const started = attempt(raft, 'timed');
    const later = { at: into(started, 30), outcome: 'failed' as const };
    expect(countings(2, submission(started), submission(started, later))).toEqual(['counts']);
  });
  it('a pass in overtime does not replace one in time', () => {
    const started = attempt(raft, 'timed', { end: 'expired' });
    const late = submission(started, { at: afterDeadline(started, 60_000) });
    expect(countings(2, late, submission(started))).toEqual(['counts']);
  });
});

describe('internal errors', () => {
  it('the judge’s own failure is not shown as the learner’s fail', () => {
    expect(countings(2, submission(attempt(raft, 'timed'), { outcome: 'internal-error' }))).toEqual(['our-fault']);
  });
});

describe('requirement 1: clocks twice, once from memory', () => {
  it('a timed pass and one from memory meet the clocks requirement, in either order', () => {
    expect(state(1, passed(clocks), passed(clocks, 'from-memory'))).toBe('met, 2 of 2');
    expect(state(1, passed(clocks, 'from-memory'), passed(clocks))).toBe('met, 2 of 2');
  });
  it('a pass of `Process` from memory needs a whole pass beside it, which is shown first', () => {
    const part = () => {
      const started = attempt(clocks, 'from-memory');
      return submission(started, { part: 'process', at: into(started, 3) });
    };
    expect(state(1, part(), part())).toBe('partly, 1 of 2');
    expect(requirement(1, part(), part()).missing).toBe('Pass the whole kata in a timed attempt.');
    const whole = passed(clocks);
    expect(requirement(1, part(), whole)).toMatchObject({ state: 'met', evidence: [{ submission: whole }, {}] });
  });
  it('two passes of the whole kata from memory meet the clocks requirement', () => {
    expect(state(1, passed(clocks, 'from-memory'), passed(clocks, 'from-memory'))).toBe('met, 2 of 2');
  });
  it('no number of timed passes replaces the pass from memory', () => {
    const timed = Array.from({ length: 10 }, () => passed(clocks));
    expect(state(1, ...timed.slice(0, 2))).toBe('partly, 1 of 2');
    expect(state(1, ...timed)).toBe('partly, 1 of 2');
    expect(requirement(1, ...timed).missing).toBe('Pass it once more, from memory.');
  });
  it('one pass from memory leaves the learner one attempt short', () => {
    const once = passed(clocks, 'from-memory');
    expect(state(1, once)).toBe('partly, 1 of 2');
    expect(requirement(1, once).missing).toBe('Pass it in one more attempt, timed or from memory.');
  });
  it('two passes in one attempt count once', () => {
    const started = attempt(clocks, 'from-memory');
    expect(state(1, submission(started), submission(started, { at: into(started, 12) }))).toBe('partly, 1 of 2');
  });
  it('neither practice nor overtime from memory counts as the second pass', () => {
    const started = attempt(clocks, 'from-memory');
    const late = submission(started, { at: afterDeadline(started, graceMs + 1) });
    expect(state(1, passed(clocks), passed(clocks, 'practice'), late)).toBe('partly, 1 of 2');
  });
});

describe('requirement 2: Raft', () => {
  it('one pass meets the Raft requirement', () => {
    expect(state(2, passed(raft))).toBe('met, 1 of 1');
    expect(requirement(2, passed(raft)).missing).toBeNull();
  });
  it('no number of fails meets the Raft requirement', () => {
    const failed = { outcome: 'failed' as const, headline: 'single-leader-per-term' };
    expect(state(2, submission(attempt(raft, 'timed'), failed), submission(attempt(raft, 'timed'), failed))).toBe(
      'open, 0 of 1',
    );
  });
});

describe('requirement 3: payments with an argument', () => {
  const started = attempt(payments, 'timed');
  it('a pass and an argument in the same attempt meet the payments requirement', () => {
    expect(state(3, submission(started), argument(started))).toBe('met, 2 of 2');
    expect(state(3, argument(started, { at: into(started, 2) }), submission(started))).toBe('met, 2 of 2');
  });
  it('a submitted argument counts, even if it awaits review or was returned', () => {
    for (const review of [waiting, returned, accepted, selfAssessed])
      expect(state(3, submission(started), argument(started, { review }))).toBe('met, 2 of 2');
  });
  it('a pass without an argument meets half of the payments requirement', () => {
    expect(state(3, submission(started))).toBe('partly, 1 of 2');
    expect(countings(3, submission(started))).toEqual(['no-argument']);
  });
  it('an argument without a pass does not meet the payments requirement', () => {
    expect(state(3, argument(started))).toBe('open, 0 of 2');
    expect(state(3, argument(started), submission(started, { outcome: 'failed' }))).toBe('open, 0 of 2');
  });
  it('an argument of another attempt does not count', () => {
    const other = attempt(payments, 'timed');
    expect(countings(3, submission(started), argument(other))).toEqual(['no-argument']);
    const failed = submission(other, { outcome: 'failed' });
    expect(state(3, submission(started), failed, argument(other))).toBe('partly, 1 of 2');
  });
  it('an argument one millisecond too late does not count', () => {
    const at = (ms: number) => argument(started, { at: afterDeadline(started, graceMs + ms) });
    expect(countings(3, submission(started), at(0))).toEqual(['counts']);
    expect(countings(3, submission(started), at(1))).toEqual(['argument-in-overtime']);
  });
  it('an argument of 49 words neither counts nor replaces a longer one', () => {
    expect(countings(3, submission(started), argument(started, { words: 49 }))).toEqual(['argument-too-short']);
    expect(countings(3, submission(started), argument(started, { words: 50 }))).toEqual(['counts']);
    const shorter = argument(started, { words: 3, at: into(started, 25) });
    expect(countings(3, submission(started), argument(started, { words: 50 }), shorter)).toEqual(['counts']);
  });
  it('an argument in overtime does not take the place of the one that was in time', () => {
    const late = argument(started, { at: afterDeadline(started, 60_000) });
    expect(countings(3, submission(started), argument(started), late)).toEqual(['counts']);
  });
  it('a pass in overtime does not count, even with an argument in time', () => {
    const late = submission(started, { at: afterDeadline(started, graceMs + 1) });
    expect(countings(3, late, argument(started))).toEqual(['overtime']);
  });
});

describe('requirement 4: two analyses', () => {
  const started = (incident: string, mode: 'timed' | 'practice' = 'timed') => attempt(postmortem, mode, { incident });
  const one = analysis(started('gitlab-2017-01-31'), { review: accepted });
  const two = analysis(started('github-2018-10-21'), { review: accepted });
  it('two accepted analyses meet the postmortem requirement', () => {
    expect(state(4, one, two)).toBe('met, 2 of 2');
  });
  it('two analyses of the same incident count once', () => {
    const again = analysis(started('gitlab-2017-01-31'), { review: accepted });
    expect(state(4, one, again)).toBe('partly, 1 of 2');
    expect(countings(4, one, again)).toEqual(['counts', 'same-incident']);
    expect(state(4, one, again, two)).toBe('met, 2 of 2');
  });
  it('a second analysis of the same incident is not shown as waiting, since it cannot count', () => {
    const again = analysis(started('gitlab-2017-01-31'), { review: waiting });
    expect(state(4, one, again)).toBe('partly, 1 of 2');
    expect(countings(4, one, again)).toEqual(['counts', 'same-incident']);
    const both = [analysis(started('gitlab-2017-01-31')), analysis(started('gitlab-2017-01-31'))];
    expect(countings(4, ...both)).toEqual(['waits', 'same-incident']);
    expect(requirement(4, ...both).missing).toBe('Analyse a different incident in a timed attempt.');
  });
  it('the postmortem requirement shows as in review while an analysis waits', () => {
    const unread = { ...two, review: waiting };
    expect(state(4, one, unread)).toBe('in-review, 1 of 2');
    expect(state(4, unread)).toBe('in-review, 0 of 2');
    expect(requirement(4, one, unread).missing).toBe('One analysis is awaiting review.');
    const own = { ...unread, review: { kind: 'waiting', for: 'writer' } } as const;
    expect(requirement(4, one, own).missing).toBe('One analysis is ready to check.');
    expect(requirement(4, unread).missing).toBe('Analyse a different incident in a timed attempt.');
  });
  it('a returned analysis counts once its revision, in the same attempt, is accepted', () => {
    const first = analysis(started('github-2018-10-21'), { review: returned });
    expect(state(4, one, first)).toBe('partly, 1 of 2');
    expect(countings(4, one, first)).toEqual(['counts', 'returned']);
    const revised = analysis(first.attempt!, { at: afterDeadline(first.attempt!, 86_400_000), review: waiting });
    expect(state(4, one, first, revised)).toBe('in-review, 1 of 2');
    expect(state(4, one, first, { ...revised, review: accepted })).toBe('met, 2 of 2');
    const shown = requirement(4, first, { ...revised, review: accepted }).evidence[0];
    expect(shown).toMatchObject({ writing: { id: revised.id }, usedMs: first.usedMs });
  });
  it('an accepted analysis stays accepted despite later submissions', () => {
    const later = analysis(two.attempt!, { at: afterDeadline(two.attempt!, 1000), review: returned });
    expect(state(4, one, two, later)).toBe('met, 2 of 2');
  });
  it('an analysis that was incomplete at its deadline neither counts nor awaits review', () => {
    const unfinished = analysis(started('github-2018-10-21'), { review: { kind: 'incomplete' } });
    expect(state(4, one, unfinished)).toBe('partly, 1 of 2');
    expect(countings(4, one, unfinished)).toEqual(['counts', 'incomplete']);
    const whole = analysis(unfinished.attempt!, { at: afterDeadline(unfinished.attempt!, 60_000), review: accepted });
    expect(countings(4, one, unfinished, whole)).toEqual(['counts', 'overtime']);
  });
  it('an analysis does not count if it was first submitted in overtime or in practice', () => {
    const late = started('github-2018-10-21');
    const overtime = analysis(late, { at: afterDeadline(late, graceMs + 1), review: accepted });
    expect(countings(4, overtime)).toEqual(['overtime']);
    expect(countings(4, analysis(started('roblox-2021-10-28', 'practice'), { review: accepted }))).toEqual([
      'practice',
    ]);
  });
});

describe('requirement 5: explanations', () => {
  const four = [clocks, raft, payments, postmortem].map((kata) => explanation(kata!, { review: accepted }));
  it('an accepted explanation of each of the four katas meets the requirement', () => {
    expect(state(5, ...four)).toBe('met, 4 of 4');
  });
  it('the standing names the katas that still lack an explanation', () => {
    expect(state(5, ...four.slice(1))).toBe('partly, 3 of 4');
    expect(requirement(5, ...four.slice(1)).missing).toBe('Explain Lamport and vector clocks in one sentence.');
    expect(requirement(5, ...four.slice(2)).missing).toBe(
      'Explain Lamport and vector clocks and Raft leader election in one sentence each.',
    );
  });
  it('four explanations of one kata count once', () => {
    expect(state(5, ...Array.from({ length: 4 }, () => explanation(clocks!, { review: accepted })))).toBe(
      'partly, 1 of 4',
    );
  });
  it('a returned explanation leaves its kata unexplained until another is accepted', () => {
    const back = explanation(clocks!, { review: returned });
    expect(state(5, back, ...four.slice(1))).toBe('partly, 3 of 4');
    expect(state(5, back, ...four)).toBe('met, 4 of 4');
    expect(state(5, back, explanation(clocks!), ...four.slice(1))).toBe('in-review, 3 of 4');
  });
});

describe('self-assessment', () => {
  it('a self-assessed explanation counts for the learner’s own standing, and is marked so', () => {
    const own = requirement(5, explanation(clocks!, { review: selfAssessed }));
    expect(own.have).toBe(1);
    expect(own.evidence[0]).toMatchObject({ writing: { review: { by: { kind: 'writer' } } } });
  });
});

it('each piece of evidence names the work behind it', () => {
  const pass = passed(raft);
  expect(requirement(2, pass).evidence).toEqual([
    { kind: 'attempt', counting: { kind: 'counts' }, attempt: pass.attempt, submission: pass, argument: null },
  ]);
});

it('a standing counts met requirements and waiting prose', () => {
  const standing = standingOf([passed(raft), explanation(clocks!), explanation(raft!)], catalogue);
  expect([standing.met, standing.waiting]).toEqual([1, 2]);
});

it('a standing does not depend on the order of the learner’s work', () => {
  const started = attempt(payments, 'timed');
  const work = [passed(clocks), passed(clocks, 'from-memory'), passed(raft), submission(started), argument(started)];
  expect(standingOf(work.toReversed(), catalogue)).toEqual(standingOf(work, catalogue));
});

it.each(['passed', 'failed', 'queued'] as const)(
  'a given-up attempt is shown as given up, even with a %s submission',
  (outcome) => {
    const givenUp = submission(attempt('raft-election', 'timed', { end: 'abandoned' }), { outcome });
    expect(standingOf([givenUp]).requirements[1]!.evidence).toMatchObject([{ counting: { why: 'given-up' } }]);
  },
);
