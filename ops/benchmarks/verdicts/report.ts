/** How well a kata's verdicts guided the mending, as counts and as a list of the misses. Pure. */
import type { MendingStep } from './mending.ts';

export interface KataReport {
  kata: string;
  /** The steps of each program. */
  programs: MendingStep[][];
  /** Of all failing verdicts, here and at the other commit. */
  cpuMs?: { now: number; earlier: number };
}

const falls = (steps: readonly MendingStep[]): boolean =>
  steps.some(({ held }, index) => held < (steps[index - 1]?.held ?? 0));

const stepText = ({ bugs, seed, held, shown, cause }: MendingStep): string =>
  `${bugs.join(' + ')}, seed ${seed}: ${held} held, ${shown}${cause ? ` from ${cause.rule}` : ''}`;

export function reportText({ kata, programs, cpuMs }: KataReport): string {
  // With one bug left, a cause has no other bug to be mistaken for.
  const named = programs.flat().filter(({ bugs, cause }) => cause && bugs.length > 1);
  const untrue = named.filter(({ cause }) => !cause?.isTrue);
  const fallen = programs.filter(falls);
  return [
    `${kata}: ${named.length - untrue.length} of ${named.length} causes are true.`,
    ...untrue.map((step) => `  ${stepText(step)}`),
    `The stage never falls in ${programs.length - fallen.length} of ${programs.length} programs.`,
    ...fallen.map((steps) => `  ${steps.map(stepText).join('\n    then ')}`),
    ...(cpuMs ? [`Failing verdicts take ${(cpuMs.now / cpuMs.earlier).toFixed(2)} times the CPU time.`] : []),
  ].join('\n');
}
