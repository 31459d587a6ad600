// @full
/** Today's judge on the counterexamples in the released versions' data, as `grade --replay` reads them. */
import { expect, onTestFinished, test } from 'vitest';
import { languageSchema } from '#contract/language/languages.ts';
import { type Verdict, verdictSchema, violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { parseSaved } from '#ops/commands/grade/read-replay.ts';
import { createPrisma } from '#prisma/client.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { releases } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { judgeOfVersion } from '#worker/katas/own-judge.ts';

const crash = 'a crash';

/** The first release blamed the wrong rule for these, by submission and rule. They must break the right one. */
const corrected: Record<string, string> = {
  // Its shrinking made a peer ask for votes under another node's id.
  '01a28737-4cd9-753f-b55c-1126c64f3da6 saved-vote-is-of-saved-term': 'vote-kept-within-term',
  // The extra heartbeats come from a timer that an earlier leadership left running.
  '01a28737-6297-73ba-9317-e14839f7aca9 heartbeat-interval': 'deposed-leader-silent',
};

const failuresIn = (verdict: Verdict): string[] =>
  verdict.kind === 'crashed' ? [crash] : violationsOf(verdict).map(({ invariant }) => invariant);

/** Returns how many different counterexamples it replayed. */
async function expectReplays(release: string, isInGo: boolean): Promise<number> {
  const url = await releasedDatabase(release);
  await applyMigrations(url, null);
  const database = createPrisma(url, 'worker');
  onTestFinished(() => database.$disconnect());
  const rows = await database.submission.findMany({
    where: { state: 'done', language: isInGo ? 'go' : { not: 'go' } },
  });
  const replayed = new Set<string>();
  for (const { id, kata, ...row } of rows) {
    const language = languageSchema.parse(row.language);
    const source = Buffer.from(row.source).toString();
    const verdict = verdictSchema.parse(row.verdict);
    const { part, seed, replays } = parseSaved(JSON.stringify(row.verdict), id);
    const stored = violationsOf(verdict).length + Number(verdict.kind === 'crashed' && 'counterexample' in verdict);
    expect(replays, `the counterexamples of ${id}`).toHaveLength(stored);

    // A rule about the source, such as its length, has no schedule.
    for (const replay of replays.filter(({ schedule }) => schedule.length > 0)) {
      const request = { kata, part, language, source, seed, replay };
      if (replayed.has(JSON.stringify(request))) continue;
      replayed.add(JSON.stringify(request));
      const { version } = verdict;
      const { grade } = version === undefined ? judge : await judgeOfVersion(kata, version, { database, judge });
      const failures = await grade(request).then(failuresIn, (error: unknown) => [String(error)]);
      const rule = replay.invariant ?? crash;
      expect.soft(failures, `${id} at ${kata}`).toContain(corrected[`${id} ${rule}`] ?? rule);
    }
  }
  return replayed.size;
}

test.for(releases)('each counterexample that %s stored still breaks its rule', async (release) => {
  expect(await expectReplays(release, false)).toBeGreaterThan(0);
});

// The earlier releases' data has no failure in Go.
test.for(releases.slice(releases.indexOf('92a27e30')))(
  'each counterexample in Go that %s stored still breaks its rule @go',
  async (release) => {
    expect(await expectReplays(release, true)).toBeGreaterThan(0);
  },
);
