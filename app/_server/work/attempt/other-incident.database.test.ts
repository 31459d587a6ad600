import { expect, it } from 'vitest';
import { after, saved, started, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';

withServerDatabase();

const github = { kata: 'outage-postmortem', incident: 'github-2018-10-21' };
const gitlab = { kata: 'outage-postmortem', incident: 'gitlab-2017-01-31' };

const draftOf = ({ incident }: typeof github) => ({
  language: null,
  source: '',
  prose: { incident, answers: [`About ${incident}.`] },
});

it('practice gives way to another incident, and each incident keeps its text', async () => {
  const actor = await someActor();
  const first = await started(actor, 'practice', startedAt, github);
  await saved(actor, first.id, after(startedAt, 1000), draftOf(github));
  expect((await started(actor, 'practice', after(startedAt, 2000), github)).id).toBe(first.id);

  const second = await started(actor, 'practice', after(startedAt, 3000), gitlab);
  expect(second).toMatchObject({ incident: gitlab.incident, work: { prose: null } });
  await saved(actor, second.id, after(startedAt, 4000), draftOf(gitlab));

  const third = await started(actor, 'practice', after(startedAt, 5000), github);
  expect(third).toMatchObject({ number: 3, work: { prose: draftOf(github).prose } });
});

it('practice on another incident never ends a timed analysis', async () => {
  const actor = await someActor();
  const { id } = await started(actor, 'timed', startedAt, github);
  expect((await started(actor, 'practice', after(startedAt, 1000), gitlab)).id).toBe(id);
});
