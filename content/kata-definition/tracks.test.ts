import { expect, test } from 'vitest';
import { catalogue, findKata } from '../catalogue.ts';
import { listPrerequisites, findTrackId, groupByTrack } from './tracks.ts';
import { isVariant } from './variants.ts';

test('the map holds every kata of ours once, and variants hang on theirs', () => {
  const placed = groupByTrack(catalogue).flatMap(({ katas }) => katas);
  expect(new Set(placed)).toEqual(new Set(catalogue.filter((kata) => !isVariant(kata))));
  expect(findTrackId(findKata('election-on-etcd')!, catalogue)).toBe('consensus');
});

test('every prerequisite exists, and none comes later in its own track', () => {
  for (const { katas } of groupByTrack(catalogue))
    for (const [index, kata] of katas.entries()) {
      const slugs = listPrerequisites(kata, catalogue).map(({ slug }) => slug);
      expect(slugs, kata.slug).toEqual([kata.sequelOf ?? [], kata.buildsOn ?? []].flat());
      for (const later of katas.slice(index)) expect(slugs, kata.slug).not.toContain(later.slug);
    }
});

test('no required kata builds on an optional one', () => {
  const needed = catalogue.filter(({ required }) => required).flatMap((kata) => listPrerequisites(kata, catalogue));
  expect(needed.filter(({ required }) => !required)).toEqual([]);
});

test('the Consensus track leads from an election to a replicated store', () => {
  const { katas } = groupByTrack(catalogue).find(({ id }) => id === 'consensus')!;
  expect(katas.map(({ slug }) => slug)).toEqual(['raft-election', 'raft-log', 'paxos', 'replicated-store']);
});
