/** Measures an upload, a verdict, a start and the home page, each with own katas and without. */
import { execFile } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { apiRoot } from '#contract/api/errors.ts';
import { kataReceiptSchema, ownKataSchema } from '#contract/api/own-katas.ts';
import { tokenPrefix } from '#contract/api/token.ts';
import { encodeText } from '#contract/text/codec.ts';
import { dayMs } from '#contract/time-units.ts';
import { hashToken } from '#domain/hash-token.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { queueJob } from '#domain/queue.ts';
import { root } from '#ops/build/root.ts';
import { template } from '#ops/commands/kata/new-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { openMeter } from '../load/meter.ts';
import { type MeteredSite, until, withMeteredSite } from './metered-site.ts';

export interface Comparison {
  what: string;
  /** CPU time with own katas, and without. */
  ms: number;
  otherMs: number;
  ratioMax: number;
}

export async function compareOwnKatas(log: (line: string) => void): Promise<Comparison[]> {
  log('Checking the counter with the command …');
  const commandMs = await measureCommand();
  return withMeteredSite(async (site) => {
    // The first start also migrates, so it is not compared.
    const judging = await site.running(async () => {
      const cohort = await newCohort(site);
      log('Uploading the counter …');
      const ms = await measureUpload(site, cohort);
      log('Judging causal-broadcast …');
      const upload = { what: 'From upload to fit, beside kata check', ms, otherMs: commandMs, ratioMax: 2 };
      return [upload, await compareVerdicts(site, cohort)];
    });
    log('Starting with 200 own katas, and with none …');
    return [...judging, ...(await compareStarts(site))];
  });
}

const newCohort = async ({ database }: MeteredSite): Promise<string> =>
  (await database.cohort.create({ data: { name: 'Autumn', joinCode: randomUUID() } })).id;

/** It counts all our descendants, so nothing else may be running. */
async function measureCommand(): Promise<number> {
  using copy = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-benchmark-'));
  cpSync(template, copy.path, { recursive: true });
  const check = () =>
    promisify(execFile)(process.execPath, ['ops/commands/kata.ts', 'check', copy.path], { cwd: root });
  return (await openMeter(new Map([[process.pid, 'sandbox']])).during(check)).sandbox;
}

async function measureUpload(site: MeteredSite, cohort: string): Promise<number> {
  const { id: accountId } = await site.member(cohort, 'instructor');
  const token = tokenPrefix + randomBytes(32).toString('hex');
  const times = { createdAt: new Date(), expiresAt: new Date(Date.now() + dayMs) };
  await site.database.personalToken.create({
    data: { accountId, tokenHash: hashToken(token), name: 'Benchmark', scope: 'push', ...times },
  });
  async function ask(path: string, body?: object): Promise<unknown> {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const sending = body && { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`${site.url}${apiRoot}/cohorts${path}`, { headers, ...sending });
    if (!response.ok) throw new Error(`The API returned ${response.status}: ${await response.text()}`);
    return response.json();
  }
  // The site loads the API's code once.
  await ask('');
  return site.cpuMsOf(async () => {
    const files = Object.fromEntries(readFolder(template));
    const { slug } = kataReceiptSchema.parse(await ask(`/${cohort}/katas`, { files }));
    await until(async () => {
      const outcome = ownKataSchema.parse(await ask(`/${cohort}/katas/${slug}`)).check?.outcome;
      if (outcome && outcome !== 'fit') throw new Error(`The counter’s check ended as ${outcome}.`);
      return outcome === 'fit';
    }, 1000);
  });
}

/** An upload cannot have the name of a kata of ours. With it, both katas play the same schedules. */
async function compareVerdicts(site: MeteredSite, cohort: string): Promise<Comparison> {
  const { database } = site;
  const files = readFolder(join(root, 'content/katas/causal-broadcast'));
  const own = await addOwnKata(database, cohort, files);
  async function measure(kata: string, round: number): Promise<number> {
    const { id: accountId } = await site.member(cohort, 'learner');
    const { id: attemptId } = await someAttempt(database, accountId, { kata, contract: kata === own ? 1 : null });
    const source = encodeText(`${files.get('solutions/vector-clocks.ts')}\n// ${round}`);
    const data = { accountId, attemptId, kata, language: 'typescript', source };
    const { id } = await database.submission.create({ data });
    return site.cpuMsOf(async () => {
      await queueJob(database, { kind: 'submission', id });
      await until(async () => (await database.submission.count({ where: { id, outcome: 'passed' } })) > 0);
    });
  }
  const rounds = 10;
  const figures = { ms: 0, otherMs: 0 };
  // Round 0 warms up. The two take turns at going first.
  for (let round = 0; round <= rounds; round += 1)
    for (const isOwn of [round % 2 === 0, round % 2 !== 0]) {
      const ms = await measure(isOwn ? own : 'causal-broadcast', round);
      if (round > 0) figures[isOwn ? 'ms' : 'otherMs'] += ms / rounds;
    }
  return { what: 'A verdict, beside the shipped kata’s', ...figures, ratioMax: 1.1 };
}

/** Twenty cohorts have ten katas each, and a learner of one opens home. */
async function compareStarts(site: MeteredSite): Promise<Comparison[]> {
  const cohorts = await Promise.all(Array.from({ length: 20 }, () => newCohort(site)));
  const { cookie } = await site.member(cohorts[0]!, 'learner');
  async function openHome(times: number): Promise<void> {
    for (let time = 0; time < times; time += 1) {
      const response = await fetch(site.url, { headers: { cookie }, redirect: 'manual' });
      if (!response.ok) throw new Error(`Home returned ${response.status}.`);
      await response.arrayBuffer();
    }
  }
  const requests = 100;
  const start = { what: 'A start with 200 own katas, beside none', ms: 0, otherMs: 0, ratioMax: 1.1 };
  const home = { ...start, what: 'Home with 200 own katas, beside none' };
  for (const side of ['otherMs', 'ms', 'ms', 'otherMs'] as const) {
    if (side === 'otherMs') await site.database.ownKata.deleteMany();
    else if ((await site.database.ownKata.count()) === 0)
      for (const cohort of cohorts)
        for (let kata = 1; kata <= 10; kata += 1)
          await addOwnKata(site.database, cohort, zebraFolder({ slug: `counter-${kata}` }));
    await site.running(async (startMs) => {
      start[side] += startMs / 2;
      await openHome(requests / 2);
      home[side] += (await site.cpuMsOf(() => openHome(requests))) / requests / 2;
    });
  }
  return [start, home];
}
