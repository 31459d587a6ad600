/** Judges a kata's right solution with the sandbox's own script, but in this process and through a tap. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { enterRealm } from '#grader/exec/realm.ts';
import { kataFile } from '#grader/exec/testing/commands.ts';
import { bundleJudge } from '#grader/sandbox/bundle.ts';
import { driveRealm } from '#grader/sandbox/child/drive-realm.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import type { Outcome } from '#grader/sandbox/outcome.ts';
import { type Tap, transportsTo } from './in-process-transport.ts';

/** Between them, these solutions use every kind of frame. */
export const tappedSolutions: Readonly<Record<string, string>> = {
  'election-on-etcd': 'one-key.ts',
  'election-on-zookeeper': 'look-again.ts',
  'payments-on-redis': 'waits-and-stores.ts',
  'payments-on-dynamodb': 'plain.js',
};

/** `counts` is false once the judge only shrinks a failure or draws a sample, neither of which decides the verdict. */
export type TapLife = (counts: boolean) => Tap;

export async function tappedJudge(slug: string): Promise<(schedules: number, tapLife: TapLife) => Promise<Outcome>> {
  const { suiteFile, facadeFile } = suiteFiles().find((kata) => kata.slug === slug)!;
  const realm = enterRealm((await bundleJudge(suiteFile, facadeFile)).code);
  const transportWith = transportsTo(kataFile(slug, `solutions/${tappedSolutions[slug]}`));
  return (schedules, tapLife) => {
    let counts = true;
    return driveRealm(
      { isDisposed: false },
      async (command, transport) => {
        counts = command.kind !== 'conclude';
        return realm(command, transport);
      },
      transportWith(() => tapLife(counts)),
      { seed: 7, limits: defaultLimits, job: { kind: 'grade', schedules } },
      () => undefined,
    );
  };
}

/** What the judge holds against the program. Throws if the judge itself has failed, and so has no tally. */
export function complaintsIn(outcome: Outcome): string[] {
  if (!('traceHash' in outcome)) throw new Error(`The judge did not conclude: ${JSON.stringify(outcome)}`);
  if ('error' in outcome) return [outcome.error];
  return outcome.violations.filter(({ bonus }) => !bonus).map(({ message }) => message);
}
