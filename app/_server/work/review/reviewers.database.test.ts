import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { ownSlug, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { isOfCohort } from '#domain/work/access/reviewers.ts';
import { visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { listWaitingIds } from '#domain/work/writing/queue.ts';
import { randomOf } from '#grader/sim/random.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf, writtenBy } from './testing/classroom.ts';

withServerDatabase();

it('an instructor opens and queues exactly the texts that belong to their cohort, for any membership and incident', async () => {
  const random = randomOf(124);
  const cohorts = [];
  const subjects: { incident: string | null; setBy: string | null }[] = [
    null,
    'github-2018-10-21',
    personalSlug(randomUUID()),
  ].map((incident) => ({ incident, setBy: null }));
  for (const instructor of [await someActor(), await someActor(true)]) {
    const cohortId = await cohortOf(instructor);
    const data = { cohortId, title: 'Our outage', text: 'It fell.', key: 'Why.', createdAt: new Date(0) };
    subjects.push({ incident: ownSlug((await database().ownIncident.create({ data })).id), setBy: cohortId });
    cohorts.push({ cohortId, reviewer: asViewer(instructor), belonging: [] as string[] });
  }

  const ids: string[] = [];
  for (let count = 0; count < byDepth(15, 150); count += 1) {
    const learner = await someActor();
    const texts = [];
    for (const { incident, setBy } of subjects) {
      const createdAt = new Date(random.pick([0, 10, 15, 20, 30]));
      const id = await writtenBy(learner, { kind: 'analysis', kata: 'outage-postmortem', incident, createdAt });
      texts.push({ id, incident, setBy, createdAt });
      ids.push(id);
    }
    for (const { cohortId, belonging } of cohorts.filter(() => random.chance(0.8))) {
      const stay = { cohortId, joinedAt: new Date(10), leftAt: random.chance(0.6) ? new Date(20) : null };
      await database().membership.create({ data: { ...stay, accountId: learner.id, role: 'learner' } });
      belonging.push(
        ...texts.filter((text) => isOfCohort(stay, text) && [null, cohortId].includes(text.setBy)).map(({ id }) => id),
      );
    }
  }

  for (const { reviewer, belonging } of cohorts) {
    const opened = [];
    for (const id of ids) if ((await visibilityOfWriting(reviewer, id)).kind === 'shown') opened.push(id);
    expect(belonging.length).toBeGreaterThan(10);
    expect(opened).toEqual(belonging);
    expect((await listWaitingIds(reviewer, {})).toSorted()).toEqual(belonging.toSorted());
  }
});
