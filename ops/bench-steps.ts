/**
 * `npm run bench:steps`: how long a counterexample takes to open, and how much Chromium's main thread works per step
 * while → is held. It tries 20, 5,000 and 50,000 events, none of which fold.
 *
 *     npm run --silent bench:steps -- [--json]
 *
 * It uses a temporary installation. It is not a test: on a busy machine pages open late and frames are missed, although
 * the work per step changes little.
 */
import { parseArgs } from 'node:util';
import type { StepFigures } from './bench-steps/measure-steps.ts';
import { runCommand } from '../contract/command/failure.ts';
import { ensure, ensureGenerated, site } from './products.ts';

const { values } = parseArgs({ options: { json: { type: 'boolean', default: false } } });
const log = (line: string): void => console.error(line);

const ms = (value: number): string => value.toFixed(1);

function lineOf({ events, openMs, workMs, steps, missed }: StepFigures): string {
  const { total, script, layout, paint } = workMs;
  const work = `a step takes ${ms(total)} ms (script ${ms(script)}, layout ${ms(layout)}, paint ${ms(paint)})`;
  return `${events.toLocaleString('en').padStart(6)} events: opens in ${openMs.toFixed(0)} ms; ${work}; ${missed} of ${steps} frames late`;
}

await runCommand(async () => {
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: it needs the generated client.
  const { measureSteps } = await import('./bench-steps/measure-steps.ts');
  const figures = await measureSteps(log);
  if (values.json) console.log(JSON.stringify(figures, null, 2));
  else for (const line of figures.map(lineOf)) console.log(line);
});
process.exit(0); // The migration engine leaves a timer of ten seconds behind.
