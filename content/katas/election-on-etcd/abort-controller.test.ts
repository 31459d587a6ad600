import { expect, test } from 'vitest';
import { readFileSync } from 'node:fs';
import { typeProblems } from '#content/testing/type-problems.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'election-on-etcd';

/** One signal ends the node, and another each term of office. */
const source = `import type { Environment, LeaseID } from './election-on-etcd';

export class Candidate {
  stopping = new AbortController();
  lease?: LeaseID;
  constructor(private env: Environment) {}

  async start() {
    while (!this.stopping.signal.aborted) {
      const term = new AbortController();
      try {
        await this.campaign(term, AbortSignal.any([term.signal, this.stopping.signal]));
      } catch (error) {
        if (!(error instanceof DOMException) && !(error as { code?: string }).code) throw error;
      }
      term.abort();
      await this.env.sleep(500);
    }
  }

  async stop() {
    this.stopping.abort();
    if (this.lease) await this.env.etcd.leaseRevoke(this.lease).catch(() => {});
  }

  async campaign(term: AbortController, signal: AbortSignal) {
    const { env } = this;
    const { etcd, election: key, id, ttl } = env;
    if ((await etcd.get(key)).kvs.length > 0) return;
    signal.throwIfAborted();
    let sentAt = env.now();
    const { ID: lease } = await etcd.leaseGrant(ttl);
    signal.throwIfAborted();
    this.lease = lease;
    const { succeeded, revision } = await etcd.txn({
      compare: [{ key, target: 'createRevision', result: '=', value: 0 }],
      success: [{ type: 'put', key, value: id, lease }],
    });
    signal.addEventListener('abort', () => env.follow(), { once: true });
    while (succeeded && !signal.aborted && env.now() < sentAt + ttl * 1000) {
      env.lead(revision);
      const timer = env.setTimer(sentAt + ttl * 1000 - env.now(), () => term.abort());
      await env.sleep((ttl * 1000) / 3);
      signal.throwIfAborted();
      sentAt = env.now();
      if ((await etcd.leaseKeepAlive(lease)).TTL === 0) return;
      env.clearTimer(timer);
    }
  }
}`;

test('a candidate that stops and steps down through abort signals passes @slow', async () => {
  const verdict = await judge.grade({
    kata,
    language: 'typescript',
    source,
    seed: 1,
    schedules: byDepth(150, undefined),
  });
  expect(verdict).toMatchObject({ kind: 'passed' });
});

test('the editor’s types know abort signals @slow', () => {
  const contract = readFileSync(new URL('api.d.ts', import.meta.url), 'utf8');
  expect(typeProblems(kata, contract, [['signals.ts', source]])).toEqual([]);
});
