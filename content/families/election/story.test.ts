import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

test.each([
  ['election-on-etcd', 'one-key.ts', 'lease A1'],
  ['election-on-zookeeper', 'owners.ts', 'session A1'],
])(
  'a run of %s shows a paused leader, keeps messages whole and omits routine events',
  { timeout: 60_000 },
  async (kata, file, hold) => {
    const source = readFileSync(new URL(`../../katas/${kata}/solutions/${file}`, import.meta.url), 'utf8');
    const report = await judge.run({ kata, language: 'typescript', source });
    if (report.kind !== 'ran') throw new Error(`The run ended as ${report.kind}.`);
    const { events, spans } = report.trace;
    const sent = events.flatMap((event) => event.sent ?? []);
    const received = events.flatMap(({ message }) => message ?? []);

    expect(sent.map(({ id }) => id)).toEqual(expect.arrayContaining(received.map(({ id }) => id)));
    expect(sent.filter(({ arrives }) => arrives?.length)).toHaveLength(received.length);
    // Only the program's own variables hold a lease's whole id.
    expect(JSON.stringify({ ...report.trace, values: undefined })).not.toMatch(/\d{12}/);
    const renewals = spans!.flatMap(({ renewed }) => renewed).length;
    expect(sent.filter(({ type }) => /^(ping|leaseKeepAlive)/.test(type!)).length).toBeLessThan(renewals / 2);

    expect(spans![0]).toMatchObject({ node: 0, name: hold, end: { how: 'expired' } });
    expect(
      events.filter(({ node }) => node === 3).map(({ message, ledger }) => [message!.from, ledger!['deeds']]),
    ).toEqual([
      [0, [{ kind: 'accepted' }]],
      [1, [{ kind: 'accepted' }]],
      [0, [{ kind: 'refused' }]],
      [0, [{ kind: 'accepted' }]],
    ]);
  },
);
