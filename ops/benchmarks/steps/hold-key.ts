/** Holds → on a page with an execution, and reads the main thread's work from Chromium. */
import type { CDPSession, Page } from '@playwright/test';

/** The main thread's CPU milliseconds per step. */
export interface StepWork {
  total: number;
  script: number;
  /** Styles and layout. */
  layout: number;
  /** What remains: mostly paint. */
  paint: number;
}

export interface Held {
  work: StepWork;
  /** Steps whose frame came late. */
  missed: number;
}

/** Chromium counts the thread's own time, so other load on the machine is left out. */
export async function countWork(page: Page): Promise<CDPSession> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return session;
}

/** Takes one step per frame. `goesBack`: return to the first event before counting. */
export async function holdKey(
  page: Page,
  session: CDPSession,
  { steps, goesBack }: { steps: number; goesBack: boolean },
): Promise<Held> {
  await page.bringToFront();
  if (goesBack) await page.keyboard.press('Home');
  await page.waitForTimeout(restMs);
  const before = await workSoFar(session);
  const missed = await page.evaluate(holdRight, steps);
  const after = await workSoFar(session);
  const each = (part: keyof StepWork) => (after[part] - before[part]) / steps;
  return {
    work: { total: each('total'), script: each('script'), layout: each('layout'), paint: each('paint') },
    missed,
  };
}

/** Long enough for the URL to update and the step to be announced. */
const restMs = 600;

async function workSoFar(session: CDPSession): Promise<StepWork> {
  const { metrics } = await session.send('Performance.getMetrics');
  const ms = (name: string) => 1000 * (metrics.find((metric) => metric.name === name)?.value ?? 0);
  const total = ms('TaskDuration');
  const script = ms('ScriptDuration');
  const layout = ms('LayoutDuration') + ms('RecalcStyleDuration');
  return { total, script, layout, paint: total - script - layout };
}

/** Runs in the page. A frame is late if it comes more than 1.5 frames, at 60 per second, after the previous one. */
async function holdRight(steps: number): Promise<number> {
  const nextFrame = () => new Promise<number>((resolve) => requestAnimationFrame(resolve));
  let missed = 0;
  let shownAt = await nextFrame();
  for (let step = 0; step < steps; step += 1) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, repeat: step > 0 }));
    const nextAt = await nextFrame();
    if (nextAt - shownAt > 25) missed += 1;
    shownAt = nextAt;
  }
  return missed;
}
