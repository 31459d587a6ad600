/** Times a large cohort's page and gradebook here and at another commit, on the same rows and in turns. */
import { medianOf } from '#content/trouble/broken-rules.ts';
import { instructorEmail } from '#ops/commands/demo/names.ts';
import { judgeApproaches } from '#ops/commands/demo/programs.ts';
import { seedDemo } from '#ops/commands/demo/seed.ts';
import { sessionCookie } from '#ops/server/installation/measured-site.ts';
import { startSite, type RunningSite } from '../load/running-site.ts';
import { buildVersions } from '../load/versions.ts';
import { copyRows } from './copy-rows.ts';
import { changeAllWork, large, makeOneCohort } from './one-cohort.ts';

export interface Comparison {
  page: string;
  /** Whether every assignment gives partial credit, in each version that has it. */
  partial: boolean;
  /** Likewise, whether homework counts practice. A version without that counts only timed attempts. */
  untimed: boolean;
  /** Whether every learner's work changed before each request. */
  changed: boolean;
  /** Medians. */
  ms: number;
  otherMs: number;
}

const pages = ['/cohorts/ID', '/cohorts/ID/export/gradebook.csv', '/cohorts/ID/export/gradebook.xlsx'];
const terms = [
  { partial: false, untimed: false },
  { partial: true, untimed: false },
  { partial: true, untimed: true },
];
/** A page's time keeps falling for about this many requests after a start. */
const firstRequests = 100;
const warmUps = 5;
/** With 20, garbage collection moved a median by up to a fifth. */
const requests = 80;

/** Runs `compare` on this version's site and that commit's. */
export async function onBothSites<T>(
  commit: string,
  log: (line: string) => void,
  compare: (own: RunningSite, other: RunningSite) => Promise<T>,
): Promise<T> {
  const sites: RunningSite[] = [];
  try {
    for (const version of await buildVersions(commit, log)) sites.push(await startSite(version!, 'lent'));
    log('Measuring …');
    return await compare(sites[0]!, sites[1]!);
  } finally {
    await Promise.all(sites.map((site) => site.stop()));
  }
}

export async function compareCohort(own: RunningSite, other: RunningSite): Promise<Comparison[]> {
  const { database } = own;
  await seedDemo(database, large, await judgeApproaches(() => undefined));
  const { id: instructorId } = await database.account.findUniqueOrThrow({ where: { email: instructorEmail } });
  const cohortId = await makeOneCohort(database, instructorId);
  await copyRows(database, other.database);
  for (let request = 0; request < firstRequests; request += 1)
    for (const site of [own, other]) await timePage(site, `/cohorts/${cohortId}`, instructorId, false);
  const comparisons: Comparison[] = [];
  for (const { partial, untimed } of terms) {
    for (const site of [own, other]) {
      await setTerm(site, 'partial', partial);
      await setTerm(site, 'timed', !untimed);
    }
    for (const changed of [false, true])
      for (const page of pages) {
        const time = (site: RunningSite) => timePage(site, page.replace('ID', cohortId), instructorId, changed);
        comparisons.push({
          page,
          partial,
          untimed,
          changed,
          ...(await inTurns(
            () => time(own),
            () => time(other),
          )),
        });
      }
  }
  return comparisons;
}

/** An earlier version may lack the column. */
const setTerm = ({ database }: RunningSite, column: string, value: boolean): Promise<number> =>
  database.$executeRawUnsafe(
    `do $$ begin update "Assignment" set ${column} = ${value}; exception when undefined_column then null; end $$`,
  );

type Timing = () => Promise<number>;

async function inTurns(own: Timing, other: Timing): Promise<Pick<Comparison, 'ms' | 'otherMs'>> {
  const rounds = [];
  // Each version goes first in half of the rounds, because a server is still collecting garbage after its answer.
  for (let round = 0; round < warmUps + requests; round += 1)
    rounds.push(round % 2 ? { ms: await own(), otherMs: await other() } : { otherMs: await other(), ms: await own() });
  const timed = rounds.slice(warmUps);
  return { ms: medianOf(timed.map(({ ms }) => ms))!, otherMs: medianOf(timed.map(({ otherMs }) => otherMs))! };
}

async function timePage(site: RunningSite, path: string, accountId: string, changed: boolean): Promise<number> {
  if (changed) await changeAllWork(site.database);
  const headers = { cookie: `${sessionCookie}=${await site.sessionOf(accountId)}` };
  const startedAt = performance.now();
  const response = await fetch(site.url + path, { headers, redirect: 'error' });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${path} returned ${response.status} in ${site.name}.`);
  return performance.now() - startedAt;
}
