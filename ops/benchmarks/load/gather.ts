/** Gets people ready to use a site: their accounts, their programs and their browsers. */
import { randomOf } from '#grader/sim/random.ts';
import { candidateOf } from './exam.ts';
import type { Options } from './options.ts';
import { type Browser, openBrowser } from './people/browser.ts';
import type { Learner } from './people/learner.ts';
import type { Ledger } from './people/ledger.ts';
import { editsBy, programsOf } from './people/programs.ts';
import { type Cohort, enrol } from './rows.ts';
import type { RunningSite } from './running-site.ts';
import type { TouredSite } from './tours.ts';

export interface Class extends Cohort {
  everybody: Learner[];
}

export const signIn = async ({ urls, sessionOf }: RunningSite, account: string): Promise<Browser> =>
  openBrowser(urls, await sessionOf(account));

/** A new cohort, in which the katas alternate. Its learners are signed in, unless they sit an exam. */
export async function gather(
  site: TouredSite,
  size: number,
  setting: 'lesson' | 'exam',
  { examKata, language, seed }: Options,
  ledger: Ledger,
): Promise<Class> {
  const tours = setting === 'exam' ? [[examKata, site.examTour!] as const] : [...site.tours];
  const tasks = await Promise.all(
    tours.map(async ([kata, tour]) => ({ kata, language, tour, ...(await programsOf(kata, language)) })),
  );
  const cohort = await enrol(site.database, size);
  const everybody = cohort.learners.map(async (id, index): Promise<Learner> => {
    const task = tasks[index % tasks.length]!;
    const candidate = task.tour.exam && candidateOf(cohort, id);
    const browser = candidate ? openBrowser(site.urls, null) : await signIn(site, id);
    const random = randomOf(seed).split(index);
    return { ...task, browser, ledger, dialect: site.dialect, candidate, random, edit: editsBy(id) };
  });
  return { ...cohort, everybody: await Promise.all(everybody) };
}
