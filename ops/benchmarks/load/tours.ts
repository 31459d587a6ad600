/** Finds out what browsers fetch from a site. `executablePath` is Chromium's, if the machine has one. */
import { chromium, type Page } from '@playwright/test';
import { sessionCookie } from '#ops/server/installation/measured-site.ts';
import { candidateOf, setExam } from './exam.ts';
import type { Options } from './options.ts';
import { recordExamTour, recordTour } from './people/record-tour.ts';
import { bareExamTour, bareTour, type Tour } from './people/tour.ts';
import { endExam, enrol } from './rows.ts';
import type { RunningSite } from './running-site.ts';

export interface TouredSite extends RunningSite {
  /** By kata. */
  tours: ReadonlyMap<string, Tour>;
  /** The site as an exam's candidates use it. A version without exams has none. */
  examTour: Tour | undefined;
}

export async function tourSite(
  site: RunningSite,
  options: Options,
  executablePath: string | undefined,
): Promise<TouredSite> {
  const tours = await tourKatas(site, options, executablePath);
  const examTour = site.dialect.hasExams ? await tourExam(site, options, executablePath) : undefined;
  return { ...site, tours, examTour };
}

async function tourKatas(
  site: RunningSite,
  { katas, language }: Options,
  executablePath: string | undefined,
): Promise<Map<string, Tour>> {
  const { url, database, dialect } = site;
  if (executablePath === undefined) return new Map(katas.map((kata) => [kata, bareTour(kata, language, dialect)]));
  const { learners } = await enrol(database, katas.length);
  return withChromium(site, executablePath, async (newPage) => {
    const tours = katas.map(async (kata, index) => {
      const page = await newPage();
      await page.context().addCookies([{ name: sessionCookie, value: await site.sessionOf(learners[index]!), url }]);
      return [kata, await recordTour(page, { kata, language, dialect })] as const;
    });
    return new Map(await Promise.all(tours));
  });
}

async function tourExam(
  site: RunningSite,
  { examKata: kata, language }: Options,
  executablePath: string | undefined,
): Promise<Tour> {
  const { database, dialect } = site;
  if (executablePath === undefined) return bareExamTour(kata, language, dialect);
  const cohort = await enrol(database, 1);
  await setExam(database, cohort, { kata, language, seconds: 600 });
  const candidate = candidateOf(cohort, cohort.learners[0]!);
  return withChromium(site, executablePath, async (newPage) =>
    recordExamTour(await newPage(), { kata, language, dialect }, candidate, () => endExam(database, cohort)),
  );
}

async function withChromium<T>(
  { url }: RunningSite,
  executablePath: string,
  walk: (newPage: () => Promise<Page>) => Promise<T>,
): Promise<T> {
  const args = ['--disable-background-networking', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];
  const browser = await chromium.launch({ executablePath, args });
  async function newPage(): Promise<Page> {
    const context = await browser.newContext({ baseURL: url, viewport: { width: 1440, height: 900 } });
    context.setDefaultTimeout(120_000);
    return context.newPage();
  }
  return walk(newPage).finally(() => browser.close());
}
