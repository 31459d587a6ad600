import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { glossary } from '#content/concepts/glossary.ts';
import { groupByTrack } from '#content/kata-definition/tracks.ts';
import { destinationsFor, matching } from './destinations.ts';
import { subjects } from './subjects.ts';

const all = [...destinationsFor([], true, { instructs: true, waiting: 0 }), ...subjects];
const found = (query: string) => matching(all, query).map(({ href }) => href);

test('Go to finds every kata by its title first, and also by its short title and its slug', () => {
  for (const { slug, title, shortTitle } of catalogue) {
    expect(found(title)[0]).toBe(`/katas/${slug}`);
    for (const query of [shortTitle, slug]) expect(found(query), query).toContain(`/katas/${slug}`);
  }
});

test('Go to finds every concept by its name and its keywords, and with it the kata to start with', () => {
  for (const { id, name, keywords = [], startWith } of glossary) {
    // A kata may have the same name.
    expect(found(name).slice(0, 2)).toContain(`/concepts/${id}`);
    for (const query of [name, ...keywords])
      expect(found(query), query).toEqual(expect.arrayContaining([`/concepts/${id}`, `/katas/${startWith}`]));
  }
});

test('a track’s name finds its katas, and their variants', () => {
  for (const { title, katas } of groupByTrack(catalogue))
    expect(found(title)).toEqual(expect.arrayContaining(katas.map(({ slug }) => `/katas/${slug}`)));
  expect(found('transactions')).toContain('/katas/payments-on-redis');
});

test.each([
  ['linearizability', ['/concepts/linearizability', '/katas/quorum-register']],
  ['Linearisability', ['/concepts/linearizability', '/katas/quorum-register']],
  ['paxos', ['/katas/paxos']],
  ['2pc', ['/katas/atomic-commit', '/concepts/atomic-commit']],
  ['two phase commit', ['/katas/atomic-commit', '/concepts/atomic-commit']],
  ['gossip', ['/concepts/gossip', '/katas/efficient-broadcast']],
  ['crdt', ['/concepts/crdts', '/katas/shopping-cart']],
  ['consensus', ['/concepts/consensus', '/katas/raft-election']],
])('“%s” leads first to %j', (query, first) => {
  expect(found(query).slice(0, 2)).toEqual(first);
});
