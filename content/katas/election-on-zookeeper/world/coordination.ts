/** ZooKeeper as an election sees it: a session is a hold, and a znode is a claim. */
import type { Claim, Coordination } from '#content/families/election/world/coordination.ts';
import { electionNames, type Schedule } from '#content/families/election/world/schedule.ts';
import { dayMs } from '#contract/time-units.ts';
import { outsider } from '#grader/sim/service/service.ts';
import { draw } from '#grader/sim/world/draw.ts';
import type { Server, Znode, ZooKeeperTypes } from './calls.ts';
import { connectOn } from './connect.ts';
import { silenceMsOf } from './connection.ts';
import { phrases } from './phrases.ts';
import { emptyServer, givenZnode, service } from './service.ts';

export const electionPathOf = ({ renamed }: Schedule): string => `/${electionNames[renamed ? 'other' : 'usual']}`;

/** Another election on the same server, whose path begins like ours. Its session outlasts every execution. */
const neighbour = { path: `/${electionNames.usual}-2`, session: '0x1000000000000', ms: dayMs };

/** Keep these draws apart from all others. */
const startPlace = 3_000;
const backOffPlace = 4_000;

/** Where the election's counter and the zxids start. A real zxid has an epoch above its lower 32 bits. */
function startsOf(seed: number): { counter: number; zxid: number } {
  const anywhere = (nth: number, below: number): number => Math.floor(draw(seed, startPlace, nth) * below);
  const choices = [
    { counter: 0, zxid: 0 },
    { counter: 7, zxid: 40 },
    { counter: 99_999_995, zxid: 99_999_995 },
    { counter: anywhere(0, 2e9), zxid: anywhere(1, 2 ** 36) },
  ];
  return choices[seed % choices.length]!;
}

function initial(schedule: Schedule): Server {
  const { seed, fresh } = schedule;
  const { counter, zxid } = startsOf(seed);
  const { path, session, ms } = neighbour;
  const znodes = [
    ...emptyServer.znodes,
    givenZnode(path, 1),
    { ...givenZnode(`${path}/n-0000000000`), session },
    ...(fresh ? [] : [givenZnode(electionPathOf(schedule), counter)]),
  ];
  return { zxid, sessions: [{ id: session, owner: outsider, renewedAt: 0, ms, endsAt: ms }], znodes, watches: [] };
}

const claimOf = ({ path, parent, maker, session, czxid }: Znode, electionPath: string): Claim => ({
  name: path,
  maker: path === electionPath ? outsider : maker,
  hold: session,
  revision: czxid,
  inElection: parent === electionPath,
});

/** Most calls are pings, which leave the znodes as they are. */
let latest: { znodes: readonly Znode[]; claims: readonly Claim[] } = { znodes: [], claims: [] };

const named = (name: string): Coordination<ZooKeeperTypes> => ({
  named,
  words: { service: 'ZooKeeper', hold: 'session', claim: 'znode' },
  phrases,
  service,
  initial,
  equip(world, process, { seed, ttlMs }) {
    const { client, startedAt } = process.life;
    let draws = 0;
    const random = (): number => draw(seed ^ startedAt, backOffPlace + client, draws++);
    const connect = connectOn({ world, process, timeoutMs: ttlMs, random });
    return { election: `/${name}`, sessionTimeout: ttlMs, connect };
  },
  intrusion(intrusion) {
    const { session } = neighbour;
    if (intrusion.kind === 'rush') return [{ name: 'rush', session, path: `/${name}`, writes: intrusion.writes }];
    if (intrusion.kind === 'compaction') return [];
    const path = `${neighbour.path}/busy`;
    return [
      { name: 'create', session, path, data: '', mode: 'EPHEMERAL' },
      { name: 'delete', session, path, version: -1 },
    ];
  },
  proofMs: (_, holdMs) => silenceMsOf(holdMs),
  holdings({ sessions, znodes }) {
    if (latest.znodes !== znodes) latest = { znodes, claims: znodes.map((znode) => claimOf(znode, `/${name}`)) };
    return { holds: sessions, claims: latest.claims };
  },
});

export const zooKeeper = named(electionNames.usual);
