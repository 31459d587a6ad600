import { expect, it, vi } from 'vitest';
import { SuiteWarning } from '#app/(teach)/cohorts/_katas/suite-warning.tsx';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { addOwnKata, addOwnVersion, secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { editorOf } from '#server/cohorts/assignment/testing/editor.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { withdrawKata } from '#server/cohorts/kata/manage.ts';
import { uploadKata } from '#server/cohorts/kata/testing/upload.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import CoursePage from '../../course/page.tsx';
import OwnKataPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

async function someKata() {
  const learner = await someActor();
  const { cohort, instructor } = await someCohort(learner);
  const kata = await addOwnKata(database(), cohort);
  return {
    ...editorOf(cohort, instructor),
    kata,
    learner,
    named: { cohort, kata },
    page: (own = kata, reader = instructor) => readPage(OwnKataPage, reader, { params: { id: cohort, own } }),
    course: (href = '/') => readPage(CoursePage, instructor, { params: { id: cohort }, href }),
    submit: async (verdict: Verdict) => judged(await pastAttempt(learner, { kata, contract: 1 }), 5, verdict),
  };
}

it('an instructor follows a check, and reads its report as plain text', async () => {
  const { cohort, instructor, page } = await someKata();
  const { slug } = (await uploadKata(instructor, cohort, zebraFolder({ slug: 'new', title: '<i>New</i>' }))) as {
    slug: string;
  };
  const after = async (data: Prisma.KataTaskUpdateManyMutationInput) => {
    await database().kataTask.updateMany({ where: { kata: slug }, data });
    return page(slug);
  };
  expect((await page(slug)).text).toContain('Waiting for its check');
  expect((await after({ state: 'running', stepsDone: 2, steps: 7 })).text).toMatch(/Being checked.*2 of 7 done/);
  const lines = [{ mark: 'bad', text: 'It fails: <script>\u202e', details: ['Add a rule.'] }];
  const unfit = await after({ state: 'done', outcome: 'unfit', lines });
  expect(unfit.each('h1')).toEqual(['<i>New</i>']);
  expect(unfit.text).toMatch(/Not fit to set.*It fails: <script>⟨U\+202E⟩ Add a rule\./);
  expect(unfit.text).not.toMatch(/Try it|Set it|Download|Withdraw/);
  expect(unfit.each('button')).toContain('Delete');
});

it('a fit kata leads to the course’s form, which no longer offers it once it is withdrawn', async () => {
  const { cohort, instructor, kata, named, page, course, add } = await someKata();
  const fit = await page();
  expect(fit.targetsOf('Try it')).toEqual([`/katas/${kata}`]);
  const [href] = fit.targetsOf('Set it');
  const form = await course(href);
  expect(form.html).toContain(`<option value="${kata}" selected="">Zebra census`);
  expect(form.targetsOf('Zebra census')).toEqual([`/cohorts/${cohort}/katas/${kata}`]);

  await add(kata, { title: 'Week 1' });
  await withdrawKata(instructor, { ...named, withdrawn: true });
  const withdrawn = await course(href);
  expect(withdrawn.text).toMatch(/Week 1 Kata withdrawn/);
  expect(withdrawn.each('option')).not.toContain('Zebra census');
  expect((await page()).each('button')).toContain('Restore');
  expect((await page()).text).not.toMatch(/Set it|Delete/);
});

it('an assistant reads and downloads a kata but changes nothing, and a learner finds no page', async () => {
  const { cohort, kata, learner, page } = await someKata();
  await expect(page(kata, learner)).rejects.toMatchObject({ digest: expect.stringContaining('404') });
  await database().membership.updateMany({
    where: { cohortId: cohort, role: 'instructor' },
    data: { assistant: true },
  });
  const { text } = await page();
  expect(text).toContain('Download the folder');
  expect(text).not.toMatch(/Set it|Upload|Withdraw|Delete|Regrade/);
});

it('instructors read which mutants the judge may miss, for as long as that version is in use', async () => {
  const { kata, learner, page } = await someKata();
  const weakSpots = [
    { mutant: 'figure-eight', kind: 'missed' },
    { mutant: 'forgets-its-vote', kind: 'rare' },
  ];
  await database().kataVersion.updateMany({ where: { kata }, data: { weakSpots } });
  const note = /In version 1, .* one seed: figure-eight\. .* few executions: forgets-its-vote\./;
  expect((await page()).text).toMatch(note);

  const { id } = await pastAttempt(learner, { kata, contract: 1, endedAt: null, end: null });
  await addOwnVersion(database(), kata, zebraFolder({ settleMs: 100 }));
  expect((await page()).text).toMatch(note);
  await database().attempt.delete({ where: { id } });
  expect((await page()).text).not.toContain('figure-eight');
});

it('instructors hear of a failed suite until a version with its contract mends it', async () => {
  const { cohort, instructor, kata, page, course, submit } = await someKata();
  await submit({ ...pass, kind: 'internal-error', id: 'x' });
  await database().kataVersion.updateMany({ where: { kata }, data: { failure: { message: 'No reply.', line: 12 } } });
  expect((await page()).text).toContain('In version 1, suite.ts failed at line 12: No reply. 1 submission waits');
  expect((await course()).text).toContain('suite has failed');
  const room = await readPage(() => SuiteWarning({ actor: instructor, cohort, projected: true }), instructor);
  expect(room.targets).toEqual([`/cohorts/${cohort}/katas/${kata}`]);
  expect(room.html).not.toMatch(secretWord);

  await addOwnVersion(database(), kata, zebraFolder({ outputs: { tally: { arguments: {} } } }));
  expect((await page()).text).toMatch(/earlier contract.*Download version 1/);
  await addOwnVersion(database(), kata, zebraFolder({ title: 'Mended' }));
  expect((await course()).text).not.toContain('suite has failed');
});

it('a kata with work leads to the regrade of each of its assignments', async () => {
  const { cohort, kata, page, add, submit } = await someKata();
  await add(kata, { title: 'Week 1' });
  expect((await page()).text).not.toContain('Regrade');
  await submit({ ...failure, version: 1 });
  expect((await page()).targetsOf('Week 1')).toEqual([`/cohorts/${cohort}/assignments/${kata}#regrade`]);
});
