/**
 * `npm run bench:steps`: how long a counterexample takes to open, and how much Chromium's main thread works per step
 * while → is held. It tries 20, 5,000 and 50,000 events, none of which fold. It then times each move of Break it, and
 * Run in the browser.
 *
 *     npm run --silent bench:steps -- [--json]
 *
 * It uses a temporary installation. It is not a test: on a busy machine pages open late and frames are missed, although
 * the work per step changes little.
 */
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import { measureMoves } from './steps/measure-moves.ts';
import { measureRuns } from './steps/measure-runs.ts';
import { measureSteps, type StepFigures } from './steps/measure-steps.ts';
import type { WaitFigures } from './steps/time-key.ts';
import { inVisits } from './steps/visit.ts';

const log = (line: string): void => console.error(line);

const ms = (value: number): string => value.toFixed(1);

function stepLine({ events, openMs, workMs, steps, missed }: StepFigures): string {
  const { total, script, layout, paint } = workMs;
  const work = `a step takes ${ms(total)} ms (script ${ms(script)}, layout ${ms(layout)}, paint ${ms(paint)})`;
  return `${events.toLocaleString('en').padStart(6)} events: opens in ${openMs.toFixed(0)} ms; ${work}; ${missed} of ${steps} frames late`;
}

function waitLine({ what, kata, targetMs, count, firstMs, medianMs, slowestMs }: WaitFigures): string {
  const subject = what === 'move' ? 'a move shows' : 'a Run, once the editor is ready, shows';
  const spread = `first ${ms(firstMs)}, slowest ${ms(slowestMs)}; target ${targetMs}`;
  return `${kata}: ${subject} in ${ms(medianMs)} ms (median of ${count}; ${spread})`;
}

await runCommand(async () => {
  const { flags } = parseFlags(process.argv.slice(2), { flags: { json: 'switch' } });
  await ensureGenerated(log);
  await ensure(site(), log);
  const figures = await inVisits<StepFigures | WaitFigures>([measureSteps, measureMoves, measureRuns], log);
  if (flags.json) console.log(JSON.stringify(figures, null, 2));
  else for (const one of figures) console.log('events' in one ? stepLine(one) : waitLine(one));
});
