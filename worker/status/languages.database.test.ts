import { randomUUID } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Job } from '#contract/job/queue.ts';
import type { Language } from '#contract/language/languages.ts';
import { queueJob } from '#domain/queue.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { takeTurn, type Whose } from '#domain/work/judging/take-turn.ts';
import { readQueue } from '#domain/work/queue/figures.ts';
import { readPlaceInLine, someoneWaits } from '#domain/work/queue/line.ts';
import { emptyQueue } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { createHeartbeat, withdrawAfterSeconds } from './heartbeat.ts';
import { watchLanguages } from './languages.ts';

withServerDatabase();
beforeEach(() => emptyQueue(database()));
beforeEach(() => database().$executeRaw`truncate "Worker", "AddedLanguage", "Account" cascade`);

async function learner() {
  const { id: accountId } = await someActor();
  const { id: attemptId } = await someAttempt(database(), accountId);
  let sent = Date.now() - 600_000;
  return async (language: Language, kind: Job['kind'] = 'submission'): Promise<string> => {
    const createdAt = new Date((sent += 1));
    const data = { accountId, kata: 'logical-clocks', language, source: new Uint8Array(), createdAt };
    const { id } = await (kind === 'run'
      ? database().run.create({ data })
      : database().submission.create({ data: { ...data, attemptId } }));
    await queueJob(database(), { kind, id });
    return id;
  };
}

function someWorker(languages: Language[], isAlone = false) {
  const workerId = randomUUID();
  return {
    ...createHeartbeat(database(), workerId, { languages: () => languages, isAlone }),
    take: (whose: Whose = 'anybody') =>
      takeTurn(whose, { reader: unrestricted(database(), 'worker'), workerId, languages: () => languages }),
  };
}

describe('a job in Go', () => {
  it.each(['submission', 'run'] as const)('a %s in Go goes only to a worker that has Go', async (kind) => {
    const id = await (await learner())('go', kind);
    expect(await someWorker([]).take()).toBeNull();
    expect(await someWorker(['go']).take()).toMatchObject({ id, retryCount: 0, input: { language: 'go' } });
  });

  it('a waiting Go job does not hold up its owner’s later jobs, even in the newcomers’ slot', async () => {
    const send = await learner();
    await send('go');
    const id = await send('python');
    expect(await someWorker([]).take('newcomers')).toMatchObject({ id, more: false });
  });

  it('a running Go job uses up its owner’s turn on every worker', async () => {
    const one = await learner();
    const other = await learner();
    await one('go');
    await one('python');
    await someWorker(['go']).take();
    const id = await other('python');
    expect(await someWorker([]).take()).toMatchObject({ id });
  });

  it('a Go job without a worker says so, and counts neither as ahead nor as a slow queue', async () => {
    await someWorker([]).beat();
    const send = await learner();
    const go = await send('go');
    expect(await readQueue(unrestricted(database(), 'queue'))).toMatchObject({
      oldestTurnSeconds: 0,
      lacking: [{ language: 'go', jobs: 1 }],
    });
    expect(await someoneWaits(unrestricted(database(), 'queue'))).toBe(false);
    const python = await send('python');
    expect(await readPlaceInLine(unrestricted(database(), 'queue'), go)).toMatchObject({ lacks: 'go' });
    expect(await readPlaceInLine(unrestricted(database(), 'queue'), python)).toEqual({ kind: 'queued', ahead: 0 });

    await someWorker(['go']).beat();
    expect(await readPlaceInLine(unrestricted(database(), 'queue'), go)).toEqual({ kind: 'queued', ahead: 0 });
    expect(await readQueue(unrestricted(database(), 'queue'))).toMatchObject({ lacking: [] });
  });

  it('a Go job leaves the queue once its run has been swept', async () => {
    const id = await (await learner())('go', 'run');
    await database().run.delete({ where: { id } });
    expect(await someWorker([]).take()).toMatchObject({ id, input: null });
  });
});

describe('the site’s offer of Go', () => {
  const isOffered = async () => (await database().addedLanguage.count()) > 0;
  const longAgo = new Date(Date.now() - (withdrawAfterSeconds + 60) * 1000);

  it('the site offers Go from a worker’s first heartbeat, even through a night without workers', async () => {
    const withGo = someWorker(['go']);
    const without = someWorker([]);
    await without.beat();
    expect(await isOffered()).toBe(false);
    await withGo.beat();
    await Promise.all([withGo.end(), without.end()]);
    await database().addedLanguage.updateMany({ data: { seenAt: longAgo } });
    await someWorker([]).beat();
    expect(await isOffered()).toBe(true);
  });

  it('the site stops offering Go once other workers have run without it for ten minutes', async () => {
    const without = someWorker([]);
    await Promise.all([someWorker(['go']).beat(), without.beat()]);
    await database().worker.updateMany({ data: { startedAt: longAgo } });
    await without.beat();
    expect(await isOffered()).toBe(true);
    await database().addedLanguage.updateMany({ data: { seenAt: longAgo } });
    await without.beat();
    expect(await isOffered()).toBe(false);
  });

  it('the site stops offering Go at once if the only possible worker lacks it', async () => {
    await someWorker(['go'], true).beat();
    await someWorker([], true).beat();
    expect(await isOffered()).toBe(false);
  });
});

it('a worker has Go only while it is both chosen and built, and logs each change once', () => {
  let isChosen = false;
  let isBuilt = true;
  const said: string[] = [];
  const say = (line: string) => void said.push(line);
  const own = watchLanguages({ chosen: () => (isChosen ? ['go'] : []), isBuilt: () => isBuilt, tell: say, warn: say });
  expect(own()).toEqual([]);
  isChosen = true;
  expect([own(), own()]).toEqual([['go'], ['go']]);
  isBuilt = false;
  expect([own(), own()]).toEqual([[], []]);
  expect(said).toEqual(['worker: judging Go', expect.stringContaining('run npm run operator -- add-language go')]);
});
