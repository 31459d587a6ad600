/** Compares the home page's CPU time and bytes here and at another commit, on the same rows and in turns. */
import { get } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { judgeApproaches } from '#ops/commands/demo/programs.ts';
import { seedDemo } from '#ops/commands/demo/seed.ts';
import { sessionCookie } from '#ops/server/installation/measured-site.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { siteOf } from '../load/cpu-time.ts';
import type { RunningSite } from '../load/running-site.ts';
import { copyRows } from './copy-rows.ts';

interface Cost {
  /** Of the site and its database, per request. */
  cpuMs: number;
  /** Of the document, as it is sent. Scripts, styles and pictures are cached. */
  bytes: number;
}

export interface HomeComparison {
  reader: string;
  own: Cost;
  other: Cost;
}

/** The kernel counts CPU time in ticks of 10 ms, so a batch must take many. */
const batch = 50;
const warmUps = 6;
const rounds = 12;

export async function compareHome(own: RunningSite, other: RunningSite): Promise<HomeComparison[]> {
  await seedDemo(
    own.database,
    { learners: 20, submissions: 1000, withoutExam: true },
    await judgeApproaches(() => undefined),
  );
  const readers = await makeReaders(own.database);
  await copyRows(own.database, other.database);
  const comparisons: HomeComparison[] = [];
  for (const [reader, accountId] of Object.entries(readers)) {
    const costs = { own: { cpuMs: 0, bytes: 0 }, other: { cpuMs: 0, bytes: 0 } };
    for (let round = -warmUps; round < rounds; round += 1)
      for (const [site, sum] of [
        [own, costs.own],
        [other, costs.other],
      ] as const) {
        const { cpuMs, bytes } = await measureBatch(site, accountId);
        if (round >= 0) Object.assign(sum, { cpuMs: sum.cpuMs + cpuMs / rounds, bytes });
      }
    comparisons.push({ reader, ...costs });
  }
  return comparisons;
}

/** Account ids, by what the reader is like. The two learners are those with the most work. */
async function makeReaders(database: PrismaClient): Promise<Record<string, string>> {
  const [inClass, alone] = await database.submission.groupBy({
    by: ['accountId'],
    orderBy: { _count: { accountId: 'desc' } },
    take: 2,
  });
  await database.membership.deleteMany({ where: { accountId: alone!.accountId } });
  const newcomer = await database.account.create({ data: { name: 'Newcomer', email: 'newcomer@example.org' } });
  return { 'a newcomer': newcomer.id, 'a learner alone': alone!.accountId, 'a learner in a class': inClass!.accountId };
}

async function measureBatch(site: RunningSite, accountId: string): Promise<Cost> {
  const headers = { cookie: `${sessionCookie}=${await site.sessionOf(accountId)}`, 'accept-encoding': 'br, gzip' };
  let bytes = 0;
  const used = await site.meter.during(async () => {
    for (let request = 0; request < batch; request += 1) bytes = await sentBytes(site, headers);
  });
  return { cpuMs: (siteOf(used) + used.postgres) / batch, bytes };
}

/** `fetch` would decompress the body. */
const sentBytes = ({ url, name }: RunningSite, headers: Record<string, string>): Promise<number> =>
  new Promise((resolve, reject) => {
    get(url, { headers }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`The home page returned ${response.statusCode} in ${name}.`));
      buffer(response).then(({ length }) => resolve(length), reject);
    }).on('error', reject);
  });
