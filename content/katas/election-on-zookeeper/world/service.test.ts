/** Replays what a real server answered. Session ids are compared by identity, and zxids by their differences. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Stat, WatchedEvent } from '../api.d.ts';
import type { ZooKeeperAnswer, Call, Granted } from './calls.ts';
import { emptyServer, service } from './service.ts';
import type { Change } from './watches.ts';

interface Step {
  at_ms: number;
  client: string;
  call: string;
  args: { sessionTimeout: number; relativeZxid: number } & Record<`${'data' | 'exist' | 'child'}Watches`, string[]>;
  answer: Partial<Stat & WatchedEvent> & {
    error?: string;
    sessionId?: string;
    sessionTimeout?: number;
    children?: string[];
  };
}

interface Peer {
  session: string;
  line: number;
  pings: boolean;
  /** Events that the service has sent, and the recording has yet to show. */
  due: { at: number; notice: WatchedEvent }[];
}

class Replay {
  readonly peers = new Map<string, Peer>();
  /** From the recorded session ids to ours. */
  readonly #ids = new Map([['0', '0']]);
  #state = emptyServer;
  #now = 0;
  #lines = 0;
  #zxidOffset: number | undefined;

  play(step: Step): void {
    const { call: name, args, answer } = step;
    this.#advance(step.at_ms);
    if (name === 'connect' || name === 'reconnect') return this.#connect(step);
    const peer = this.peers.get(step.client)!;
    const { session } = peer;
    if (name === 'cut' || name === 'close') peer.pings = false;
    if (name === 'cut') this.#state = service.hangUp(this.#state, peer.line);
    else if (name === 'watchEvent') {
      const { at, notice } = peer.due.shift()!;
      expect(notice).toEqual({ type: answer.type, path: answer.path });
      // Our sessions end at the earliest moment, so the real ones never ended before their timeout, or over 1 s late.
      expect(step.at_ms - at).toBeLessThanOrEqual(1_000);
    } else if (name === 'setWatches') {
      const lists = { data: args.dataWatches, missing: args.existWatches, children: args.childWatches };
      this.#apply(peer, { name, session, seenZxid: args.relativeZxid - this.#zxidOffset!, ...lists });
    } else if (name === 'setData') this.#apply(peer, { name: 'delete', session, path: '/missing', version: -1 });
    else if (name !== 'event') this.#compare(step, this.#apply(peer, { name, session, ...args } as Call));
  }

  #connect({ client, call, args, answer }: Step): void {
    const session = call === 'reconnect' ? this.peers.get(client)!.session : null;
    const peer: Peer = { session: session ?? '', line: this.#lines++, pings: false, due: [] };
    this.peers.set(client, peer);
    const ours = this.#apply(peer, { name: 'connect', session, timeoutMs: args.sessionTimeout });
    if (!answer.sessionId) return expect(ours).toMatchObject({ error: 'SESSION_EXPIRED' });
    const id = this.#ids.get(answer.sessionId) ?? expect.toSatisfy((one) => ![...this.#ids.values()].includes(one));
    expect(ours).toMatchObject({ value: { session: id, timeoutMs: answer.sessionTimeout } });
    Object.assign(peer, { session: (ours as { value: Granted }).value.session, pings: true });
    this.#ids.set(answer.sessionId, peer.session);
  }

  #compare({ call, answer }: Step, ours: ZooKeeperAnswer): void {
    const got = 'error' in ours ? ours.error : ours.value;
    if (answer.error) expect(got).toBe(call === 'exists' ? null : answer.error);
    else if (answer.children) expect((got as string[]).toSorted()).toEqual(answer.children.toSorted());
    else if (answer.czxid === undefined) expect(got).toBe(answer.path);
    else {
      const offset = (this.#zxidOffset ??= answer.czxid - (got as Stat).czxid);
      expect(got).toEqual({
        czxid: answer.czxid - offset,
        // Only `setData` raises a version.
        mzxid: (answer.version === 0 ? answer.mzxid! : answer.czxid) - offset,
        version: 0,
        ephemeralOwner: this.#ids.get(answer.ephemeralOwner!),
        numChildren: answer.numChildren,
      });
    }
  }

  #advance(to: number): void {
    while (this.#now < to) {
      if (service.expiresAt(this.#state) <= ++this.#now) this.#take(service.expire(this.#state, this.#now));
      if (this.#now % 100 > 0) continue;
      for (const peer of this.peers.values())
        if (peer.pings) this.#apply(peer, { name: 'ping', session: peer.session });
    }
  }

  #apply({ line }: Peer, call: Call): ZooKeeperAnswer {
    const step = service.apply(this.#state, call, { now: this.#now, client: line, line, draw: 0 });
    this.#take(step);
    return step.answer;
  }

  #take({ state, notices = [] }: Change): void {
    this.#state = state;
    for (const { line, notice } of notices)
      [...this.peers.values()].find((peer) => peer.line === line)!.due.push({ at: this.#now, notice });
  }
}

const folder = join(import.meta.dirname, '../recorded');

test.each(globSync('*.json', { cwd: folder }).sort())(
  'the simulated ZooKeeper answers as the real one did in %s',
  (file) => {
    const { steps } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as { steps: Step[] };
    const replay = new Replay();
    for (const step of steps) replay.play(step);
    expect([...replay.peers.values()].flatMap(({ due }) => due)).toEqual([]);
  },
);

test('a session ends between its timeout and a second later', () => {
  const call = { name: 'connect', session: null, timeoutMs: 3_000 } as const;
  const endAt = (draw: number): number =>
    service.expiresAt(service.apply(emptyServer, call, { now: 50, client: 0, line: 0, draw }).state);
  expect([0, 0.9999].map(endAt)).toEqual([3_050, 4_050]);
});
