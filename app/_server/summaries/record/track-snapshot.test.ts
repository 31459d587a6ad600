import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import type { WorkItem } from '#content/standing/work.ts';
import {
  accepted,
  analysis,
  attempt,
  into,
  returned,
  selfAssessed,
  submission,
  waiting,
} from '#content/testing/work-items.ts';
import { trackSnapshot } from './track-snapshot.ts';

const clocks = 'logical-clocks';
const outage = 'outage-postmortem';

/** What the record of a track with only this kata says about it. */
function recorded(slug: string, ...work: WorkItem[]) {
  const track = { id: 'time', title: 'A track', katas: catalogue.filter((kata) => kata.slug === slug) } as const;
  return trackSnapshot(track, work, new Map(work.map(({ id }) => [id, 'a hash'])))?.katas[0];
}

const onOutage = (mode: 'practice' | 'timed') => attempt(outage, mode, { incident: 'one' });

it.each<[string, string, WorkItem]>([
  ['a failure', clocks, submission(attempt(clocks, 'timed'), { outcome: 'failed' })],
  ['a pass of a part', clocks, submission(attempt(clocks, 'from-memory'), { part: 'process' })],
  ['a pass that was given up', clocks, submission(attempt(clocks, 'timed', { end: 'abandoned' }))],
  ['a variant’s pass', 'raft-election', submission(attempt('election-on-etcd', 'timed'))],
  ['an analysis that awaits review', outage, analysis(onOutage('timed'), { review: waiting })],
])('%s does not finish a track', (_what, slug, item) => {
  expect(recorded(slug, item)).toBeUndefined();
});

it('a track’s record prefers a pass from memory to a timed one, and both to practice and overtime', () => {
  const practised = submission(attempt('paxos', 'practice', { end: 'abandoned' }));
  const slow = attempt('paxos', 'from-memory');
  const late = submission(slow, { at: into(slow, 999) });
  const timed = submission(attempt('paxos', 'timed'));
  const recalled = submission(attempt('paxos', 'from-memory'));
  const work = [practised, late, timed, recalled];
  const best = work.map((_, index) => recorded('paxos', ...work.slice(0, index + 1))!.entries);
  expect(best).toMatchObject(work.map(({ id }) => [{ submission: id }]));
  expect(best.map(([entry]) => 'withinLimit' in entry!)).toEqual([false, false, true, true]);
});

it('a track’s record lists a part from memory only beside the whole pass', () => {
  const whole = submission(attempt(clocks, 'practice'));
  const part = submission(attempt(clocks, 'from-memory'), { part: 'process' });
  expect(recorded(clocks, part, whole)!.entries).toMatchObject([{ submission: whole.id }, { part: 'process' }]);
});

it('a track’s record prefers an instructor’s acceptance, and notes a revision and a key that was seen', () => {
  const own = analysis(onOutage('timed'), { review: selfAssessed });
  const of = onOutage('timed');
  const revision = analysis(of, { at: into(of, 999), review: accepted, afterKey: true });
  expect(Object.keys(recorded(outage, own)!)).toEqual(['title', 'summary', 'entries']);
  expect(recorded(outage, own, analysis(of, { review: returned }), revision)).toMatchObject({
    revised: true,
    afterKey: true,
    entries: [{ withinLimit: true, writing: { id: revision.id, accepted: { by: 'A. Okonkwo' } } }],
  });
});
