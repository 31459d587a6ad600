/**
 * `npm run bench:own-katas`: what cohorts' own katas cost in CPU time, each beside the same work without one.
 *
 *     npm run --silent bench:own-katas -- [--json]
 *
 * It uses a temporary installation, and counts its site, its worker with the sandboxes, and PostgreSQL.
 */
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import { canMeter } from './load/meter.ts';
import type { Comparison } from './own-katas/compare.ts';

const log = (line: string): void => console.error(line);

const lineOf = ({ what, ms, otherMs, ratioMax }: Comparison): string =>
  `${what}: ${Math.round(ms)} ms against ${Math.round(otherMs)} ms, a ratio of ${(ms / otherMs).toFixed(2)} (target: at most ${ratioMax})`;

await runCommand(async () => {
  const { flags } = parseFlags(process.argv.slice(2), { flags: { json: 'switch' } });
  if (!canMeter) throw new OperatorError('this benchmark reads CPU time from /proc, so it needs Linux.');
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: it needs the generated client.
  const { compareOwnKatas } = await import('./own-katas/compare.ts');
  const comparisons = await compareOwnKatas(log);
  console.log(flags.json ? JSON.stringify(comparisons, null, 2) : comparisons.map(lineOf).join('\n'));
});
