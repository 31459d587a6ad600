// @slow
/** Today's pages on the verdicts that the released versions stored. */
import { expect, it, onTestFinished, vi } from 'vitest';
import SubmissionPage from '#app/(learn)/submissions/[id]/page.tsx';
import { readStages } from '#content/kata-files/read-stages.ts';
import { stageAt } from '#content/trouble/stage-reached.ts';
import { tryIn } from '#content/trouble/stored-try.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import { createPrisma } from '#prisma/client.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { releases } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { database } from '#server/database.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { someActor } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import LearnerPage from './[id]/learners/[account]/page.tsx';
import CohortPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

async function upgrade(release: string): Promise<void> {
  const url = await releasedDatabase(release);
  await applyMigrations(url, null);
  const client = createPrisma(url, 'site');
  vi.stubGlobal('quorumDojoDatabase', client);
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await client.$disconnect();
  });
  // The first release had no sharing, and the tests' cookies have the first version.
  await client.membership.updateMany({ data: { sharesSince: new Date(0) } });
  await client.account.updateMany({ data: { sessionVersion: 1, removedAt: null } });
}

function expectedStage(verdict: Verdict): string | undefined {
  if (verdict.kind === 'passed') return verdict.part && 'simulate';
  const stage = stagesOf(verdict).find(({ outcome }) => outcome === 'broken' || outcome === 'not-started');
  const isSplit = stagesOf(verdict).some(({ id }) => id === 'one-payment');
  if (stage?.id !== 'handler' || isSplit) return stage?.id;
  return stage.outcome === 'broken' ? undefined : 'one-payment';
}

it.for(releases)('the verdicts of %s open, and dashboards read their own rule and stage', async (release) => {
  await upgrade(release);
  const today = await readStages();
  const rows = await database().submission.findMany({
    where: { state: 'done' },
    distinct: ['kata', 'resultHash', 'outlineHash'],
    include: { account: true },
  });
  expect(rows.map(({ outcome }) => outcome)).toContain('failed');
  for (const row of rows) {
    const verdict = verdictSchema.parse(row.verdict);
    // An upgrade changes only the stages of the katas that we ship.
    const stages = row.kata.startsWith('own-') ? stagesOf(verdict) : today.get(row.kata)!;
    expect(tryIn(row).rules[0]).toBe(leadOf(verdict)?.invariant);
    expect(stages[stageAt(tryIn(row), stages) ?? -1]?.id).toBe(expectedStage(verdict));
  }
  const onePerKind = new Map(rows.map((row) => [`${row.kata} ${row.outcome}`, row]));
  for (const { id, account, verdict } of onePerKind.values()) {
    const page = await readPage(SubmissionPage, account, { params: { id } });
    const read = verdictSchema.parse(verdict);
    if (leadOf(read)) expect(page.text).toContain(read.suite);
  }
});

it.for(releases)('the cohorts of %s open, with their learners’ pages', async (release) => {
  await upgrade(release);
  const operator = await someActor(true);
  const cohorts = await database().cohort.findMany({ where: { archivedAt: null } });
  expect(cohorts).not.toEqual([]);
  for (const { id } of cohorts) {
    const { rows } = (await selectOptionalBoard(operator, id))!;
    const page = await readPage(CohortPage, operator, { params: { id } });
    // Raft had no stages before that release.
    if (releases.indexOf(release) < releases.indexOf('92a27e30')) expect(page.text).not.toContain('A calm election');
    for (const row of rows.slice(0, 3)) {
      expect(page.text).toContain(row.name);
      expect((await readPage(LearnerPage, operator, { params: { id, account: row.id } })).each('h1')).toEqual([
        row.name,
      ]);
    }
  }
});
