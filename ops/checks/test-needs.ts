/**
 * Tools that a machine may lack. A test that needs one has its mark, such as `@go`, in its title or its group's.
 * `TEST_WITHOUT=go,java` does without them even if they are there.
 */
import { spawnSync } from 'node:child_process';
import { isRecentCargo, isRecentJdk } from '#contract/language/local-languages.ts';

export const needs = ['go', 'java', 'rust'] as const;
export type Need = (typeof needs)[number];

type Log = (line: string) => void;

interface Tool {
  name: string;
  /** Makes it ready. Resolves to the reason if it cannot be had. */
  prepare(log: Log, signal?: AbortSignal): Promise<string | undefined>;
}

const tools: Record<Need, Tool> = {
  go: {
    name: 'Go',
    // Imported late, because every test file loads this module.
    prepare: async (log, signal) => (await import('../build/try-go.ts')).tryBuildGo(log, signal),
  },
  java: {
    name: 'Java',
    async prepare() {
      const { stdout } = spawnSync('java', ['--list-modules'], { encoding: 'utf8' });
      return isRecentJdk(stdout ?? '') ? undefined : 'found no JDK on PATH. Install version 17 or later.';
    },
  },
  rust: {
    name: 'Rust',
    async prepare() {
      const { stdout } = spawnSync('cargo', ['--version'], { encoding: 'utf8' });
      return isRecentCargo(stdout ?? '') ? undefined : 'found no cargo on PATH. Install version 1.78 or later.';
    },
  },
};

export const needsOf = (title: string): Need[] => needs.filter((need) => title.split(' ').includes(`@${need}`));

export const isLeftOut = (need: Need): boolean => process.env.TEST_WITHOUT?.split(',').includes(need) ?? false;

/** Makes the tool ready, or says why it cannot be had. Throws if it is there, but making it ready fails. */
export const whyMissing = async (need: Need, log: Log, signal?: AbortSignal): Promise<string | undefined> =>
  isLeftOut(need) ? 'TEST_WITHOUT names it.' : tools[need].prepare(log, signal);

const asked = new Map<Need, Promise<string | undefined>>();

/** Why a test with this title cannot run. It looks for each tool once. */
export async function whySkipped(title: string): Promise<string | undefined> {
  for (const need of needsOf(title)) {
    if (!asked.has(need)) asked.set(need, whyMissing(need, console.error));
    const why = await asked.get(need);
    if (why !== undefined) return `It needs ${tools[need].name}: ${why}`;
  }
  return undefined;
}

export interface Skipped {
  /** Empty for a check that is no test. */
  file: string;
  /** With its groups' titles. */
  title: string;
}

/** For the end of a run: what a missing tool kept from running, a line per file. Empty if nothing. */
export function skippedLines(need: Need, why: string, skipped: readonly Skipped[]): string[] {
  const marked = skipped.filter(({ title }) => needsOf(title).includes(need));
  const lines = [...Map.groupBy(marked, ({ file }) => file)].map(([file, [first, ...more]]) => {
    const what = more.length > 0 ? `${more.length + 1} tests marked @${need}` : first!.title.replace(` @${need}`, '');
    return `  ${file && `${file}: `}${what}`;
  });
  return lines.length === 0
    ? []
    : [`These did not run, because they need ${tools[need].name}:`, ...lines, `Why: ${why}`];
}
