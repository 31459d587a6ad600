/** etcd as an election sees it: a store that it shares with neighbours, with leases as holds and keys as claims. */
import type { Claim, Coordination } from '#content/families/election/world/coordination.ts';
import { electionNames } from '#content/families/election/world/schedule.ts';
import { outsider } from '#grader/sim/service/service.ts';
import { draw } from '#grader/sim/world/draw.ts';
import { type Call, type Entry, type EtcdTypes, noLease } from './calls.ts';
import { clientOf } from './client.ts';
import { phrases } from './phrases.ts';
import { emptyStore, etcdService } from './service.ts';

/** Keeps the first revision's draws apart from all others. */
const revisionPlace = 3_000;

/** Their names begin with the election's usual one, so a prefix without its slash finds them. */
const neighbour = `${electionNames.usual}-2`;
const neighboursChild = `${electionNames.usual}-2/x`;
const put = (key: string): Call => ({ name: 'put', key, value: 'neighbour' });

const claimOf = ({ kv: { key, lease, modRevision }, maker }: Entry, election: string): Claim => ({
  name: key,
  maker,
  hold: lease === noLease ? null : lease,
  revision: modRevision,
  inElection: key === election || key.startsWith(`${election}/`),
});

const named = (election: string): Coordination<EtcdTypes> => ({
  named,
  words: { service: 'etcd', hold: 'lease', claim: 'key', renewal: 'leaseKeepAlive' },
  phrases,
  service: etcdService,
  /** Just below a power of ten, where revisions that are compared as text fall out of order. */
  initial({ seed }) {
    const power = 10 ** (2 + Math.floor(draw(seed, revisionPlace, 0) * 3));
    const revision = power - 4 - Math.floor(draw(seed, revisionPlace, 1) * 4);
    const origin = { now: 0, client: outsider, line: outsider, draw: 0 };
    const calls: Call[] = [put(neighbour), put(neighboursChild), { name: 'compact' }];
    return calls.reduce((store, call) => etcdService.apply(store, call, origin).state, emptyStore(revision));
  },
  equip: (world, process, { ttlMs }) => ({ election, ttl: ttlMs / 1_000, etcd: clientOf(world, process) }),
  /** A compaction follows two revisions, so that even the revision after the last one that anybody has read is gone. */
  intrusion(intrusion) {
    if (intrusion.kind === 'rush') return [{ name: 'rush', writes: intrusion.writes }];
    return intrusion.kind === 'traffic'
      ? [{ name: 'delete', key: neighboursChild }, put(neighboursChild)]
      : [put(neighbour), put(neighbour), { name: 'compact' }];
  },
  holdings: ({ leases, entries }) => ({ holds: leases, claims: entries.map((entry) => claimOf(entry, election)) }),
  proofMs: (call, holdMs) => (call === 'leaseGrant' || call === 'leaseKeepAlive' ? holdMs : 0),
  provenBy: (answer) => ('TTL' in answer && answer.TTL > 0 ? { hold: answer.ID, ms: answer.TTL * 1_000 } : undefined),
});

export const etcd = named(electionNames.usual);
