/** Gets people ready to use a site: their accounts, their programs, and the requests of their browsers. */
import { chromium } from '@playwright/test';
import { languageOfFile } from '#contract/language/languages.ts';
import { randomOf } from '#grader/sim/random.ts';
import { approaches } from '#ops/commands/demo/approaches.ts';
import { type Source, sourcesOf } from '#ops/commands/demo/programs.ts';
import { sessionCookie } from '#ops/server/installation/measured-site.ts';
import { type Browser, openBrowser } from './people/browser.ts';
import type { Learner } from './people/learner.ts';
import type { Ledger } from './people/ledger.ts';
import { bareTour, recordTour, type Tour } from './people/tour.ts';
import { type Cohort, enrol } from './rows.ts';
import type { RunningSite } from './running-site.ts';

export interface TouredSite extends RunningSite {
  /** By kata. */
  tours: ReadonlyMap<string, Tour>;
}

export interface Class extends Cohort {
  everybody: Learner[];
}

/** The published figures are for a class that writes TypeScript and JavaScript. */
const measured = approaches.filter(({ solution }) => languageOfFile(solution) !== 'python');
const katas = [...new Set(approaches.map(({ kata }) => kata))];

/** Lets Chromium, if there is one, walk a learner's way to each kata. */
export async function tourSite(site: RunningSite, executablePath: string | undefined): Promise<TouredSite> {
  if (executablePath === undefined) return { ...site, tours: new Map(katas.map((kata) => [kata, bareTour(kata)])) };
  const { learners } = await enrol(site.database, katas.length);
  const args = ['--disable-background-networking', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];
  const browser = await chromium.launch({ executablePath, args });
  try {
    const tours = katas.map(async (kata, index) => {
      const context = await browser.newContext({ baseURL: site.url, viewport: { width: 1440, height: 900 } });
      context.setDefaultTimeout(120_000);
      await context.addCookies([{ name: sessionCookie, value: await site.sessionOf(learners[index]!), url: site.url }]);
      return [kata, await recordTour(await context.newPage(), kata, site.dialect)] as const;
    });
    return { ...site, tours: new Map(await Promise.all(tours)) };
  } finally {
    await browser.close();
  }
}

export const signIn = async ({ url, sessionOf }: RunningSite, account: string): Promise<Browser> =>
  openBrowser(url, `${sessionCookie}=${await sessionOf(account)}`);

/** Signs a new cohort's learners in, and gives each a solution and its mutants. The katas alternate. */
export async function gather(site: TouredSite, size: number, seed: number, ledger: Ledger): Promise<Class> {
  const programs = Map.groupBy(await Promise.all(measured.map(sourcesOf)), ([first]) => first!.kata);
  const cohort = await enrol(site.database, size);
  const everybody = cohort.learners.map(async (id, index): Promise<Learner> => {
    const [kata, random] = [katas[index % katas.length]!, randomOf(seed).split(index)];
    const [solution, , ...mistakes] = random.pick(programs.get(kata)!);
    let edits = 0;
    const edit = (work: Source): Source => ({
      ...work,
      source: `${work.source}\n// Learner ${index}, edit ${++edits}\n`,
    });
    const seat = { browser: await signIn(site, id), ledger, dialect: site.dialect, kata, tour: site.tours.get(kata)! };
    return { ...seat, random, solution: solution!, mistakes, edit };
  });
  return { ...cohort, everybody: await Promise.all(everybody) };
}
