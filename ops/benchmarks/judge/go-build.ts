/** Times what Go's engine does before a verdict: it checks, compiles and links a source behind the walls. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { billed } from '#grader/judge.ts';
import { createGoEngine } from '#grader/sandbox/go/engine.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import type { MeasuredKata, Program } from './katas.ts';

const engine = createGoEngine(defaultLimits, 1);

export async function timeGoBuild({ slug, suite }: MeasuredKata, { file, language, source }: Program) {
  const kata = suiteFiles().find((one) => one.slug === slug)!;
  const startedAt = performance.now();
  const { result, cpuMs } = await billed(() => engine.admit({ kata, language, source, exports: suite.exports }));
  if (result.kind !== 'admitted') throw new Error(`${slug}/${file} does not build: ${result.message}`);
  return { cpuMs, wallMs: performance.now() - startedAt };
}
