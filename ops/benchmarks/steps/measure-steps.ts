/** Opens executions of several lengths in Chromium, and steps through them in turns. */
import type { CDPSession, Page } from '@playwright/test';
import { countWork, type Held, holdKey, type StepWork } from './hold-key.ts';
import { longVerdict } from './long-trace.ts';
import { addJudged, openAttempt } from './rows.ts';
import type { Visit } from './visit.ts';

export interface StepFigures {
  events: number;
  /** From navigation until the picture shows the first event. */
  openMs: number;
  /** The mean per step, including drawing what scrolls into view. */
  workMs: StepWork;
  steps: number;
  /** How many steps had a late frame. */
  missed: number;
}

const lengths = [20, 5_000, 50_000] as const;
/** The lengths alternate, so that a busy minute on the machine affects them all. */
const rounds = 8;
/** As many as the shortest execution has. */
const stepsOfRound = 18;

export async function measureSteps(visit: Visit): Promise<StepFigures[]> {
  const prepare = await startAttempt(visit);
  await (await open(await prepare(lengths[0]))).page.close(); // The first one warms up.
  const opened: (Opened & { events: number; held: Held[] })[] = [];
  for (const events of lengths) opened.push({ ...(await open(await prepare(events))), events, held: [] });
  for (let round = 0; round < rounds; round += 1)
    for (const { events, page, session, held } of opened) {
      // The longer executions continue into parts that have not been drawn yet.
      const goesBack = round === 0 || events < (round + 1) * stepsOfRound;
      held.push(await holdKey(page, session, { steps: stepsOfRound, goesBack }));
    }
  return opened.map(({ events, openMs, held }) => ({
    events,
    openMs,
    workMs: meanOf(held.map(({ work }) => work)),
    steps: rounds * stepsOfRound,
    missed: held.reduce((sum, { missed }) => sum + missed, 0),
  }));
}

/** Returns a function that prepares a page for a submission that fails after a given number of events. */
async function startAttempt(visit: Visit) {
  const kata = 'logical-clocks';
  const attemptId = await openAttempt(visit, kata);
  return async (events: number) => {
    const id = await addJudged(visit, { attemptId, kata }, longVerdict(events));
    const address = `${visit.site.url}/submissions/${id}/executions/merge-takes-maximum?at=0`;
    return { page: await visit.context.newPage(), address };
  };
}

function meanOf(works: readonly StepWork[]): StepWork {
  const mean = (part: keyof StepWork) => works.reduce((sum, work) => sum + work[part], 0) / works.length;
  return { total: mean('total'), script: mean('script'), layout: mean('layout'), paint: mean('paint') };
}

interface Opened {
  page: Page;
  session: CDPSession;
  openMs: number;
}

async function open({ page, address }: { page: Page; address: string }): Promise<Opened> {
  const startedAt = performance.now();
  await page.goto(address, { waitUntil: 'commit' });
  // Checked at every frame: a locator would wait up to half a second between its checks.
  await page.waitForFunction(() => document.querySelector('svg.st .event'), null, { timeout: 120_000 });
  const openMs = performance.now() - startedAt;
  await page.waitForLoadState('networkidle');
  return { page, session: await countWork(page), openMs };
}
