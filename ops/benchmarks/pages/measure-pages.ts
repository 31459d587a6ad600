/** Measures an instructor's pages with a small cohort and with a large one, in an installation of its own. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeDemo } from '#domain/erasure/remove-demo.ts';
import { instructorEmail } from '#ops/commands/demo/names.ts';
import { judgeApproaches } from '#ops/commands/demo/programs.ts';
import { seedDemo, type Size } from '#ops/commands/demo/seed.ts';
import { type MeasuredSite, sessionCookie, withMeasuredSite } from '#ops/server/installation/measured-site.ts';
import { measurePage, type Measured } from './measure-page.ts';
import { changeAllWork, large, makeOneCohort } from './one-cohort.ts';
import { pagesOf } from './pages.ts';

export interface PageFigures {
  page: string;
  /** Null if the page does not exist. */
  small: Measured | null;
  large: Measured | null;
}

const small: Size = { learners: 40, withoutExam: true };

interface Site extends MeasuredSite {
  countsFolder: string;
}

export async function measurePages(log: (line: string) => void): Promise<PageFigures[]> {
  log('Judging the demo programs …');
  const approaches = await judgeApproaches(() => undefined);
  return withSite(log, async (site) => {
    const measureWith = async (size: Size): Promise<Map<string, Measured | null>> => {
      await removeDemo(site.database);
      const { submissions } = await seedDemo(site.database, size, approaches);
      log(`Measuring with ${size.learners} learners and ${submissions.toLocaleString('en-GB')} submissions …`);
      return measureAll(site);
    };
    const ofSmall = await measureWith(small);
    const ofLarge = await measureWith(large);
    return [...ofLarge].map(([page, measured]) => ({ page, small: ofSmall.get(page) ?? null, large: measured }));
  });
}

/** Runs `action` against a temporary site that counts its queries. */
async function withSite<T>(log: (line: string) => void, action: (site: Site) => Promise<T>): Promise<T> {
  const countsFolder = mkdtempSync(join(tmpdir(), 'quorum-dojo-benchmark-'));
  process.env['NODE_OPTIONS'] = `--import=${import.meta.resolve('./count-queries.ts')}`;
  process.env['QUERY_COUNTS'] = countsFolder;
  try {
    return await withMeasuredSite(log, (site) => action({ ...site, countsFolder }));
  } finally {
    rmSync(countsFolder, { recursive: true, force: true });
  }
}

/** One page after the other, signed in as the instructor. */
async function measureAll({ url, database, countsFolder, sessionOf }: Site): Promise<Map<string, Measured | null>> {
  const { id } = await database.account.findUniqueOrThrow({ where: { email: instructorEmail } });
  const visitor = { cookie: `${sessionCookie}=${await sessionOf(id)}`, countsFolder };
  const pages = await pagesOf(database, await makeOneCohort(database, id));
  const measured = new Map<string, Measured | null>();
  for (const [page, path] of pages) measured.set(page, await measurePage(`${url}${path}`, visitor));
  // The site reuses what it has computed for a learner until their work changes. This is the worst case.
  const allChanged = await measurePage(`${url}${pages.get('/cohorts/ID')}`, visitor, () => changeAllWork(database));
  return measured.set('/cohorts/ID, after all work has changed', allChanged);
}
