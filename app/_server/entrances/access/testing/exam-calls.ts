/** How to call each action that starts or manages an exam. A new learner sits it, so that no role is kept out. */
import { randomUUID } from 'node:crypto';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import * as windows from '#server/summaries/other-window/actions.ts';
import { releaseExam } from '#server/summaries/release/actions.ts';
import * as room from '#server/summaries/room/actions.ts';
import { someActor } from '#server/testing/database.ts';
import { examKata as assignment, storeExam, storeSitting } from '#server/testing/exam.ts';
import * as exam from '#server/work/exam/actions.ts';
import * as seat from '#server/work/seat/actions.ts';
import type { Scene } from './scene.ts';

const title = 'Final';
const laterWindow = { opens: '2099-01-01T09:00', closes: '2099-01-01T10:00' };

async function someExam({ cohort }: Scene) {
  await storeExam(cohort, { title, opens: '2020-01-01T09:00', due: laterWindow.closes });
  return { cohort, assignment };
}

/** Without `over`, it runs for another ten minutes. */
export async function sittingNow(accountId: string, cohortId: string, over: Parameters<typeof storeSitting>[2] = {}) {
  await database().membership.createMany({ data: { cohortId, accountId, role: 'learner' }, skipDuplicates: true });
  const learner = await database().account.findUniqueOrThrow({ where: { id: accountId } });
  const clock = { startedAt: new Date(), deadlineAt: new Date(Date.now() + 600_000) };
  return (await storeSitting(learner, cohortId, { ...clock, ...over })).id;
}

export const endSitting = (id: string) =>
  database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'handed_in' } });

const someSitting = async ({ cohort }: Scene) => sittingNow((await someActor()).id, cohort);

export const examCalls = {
  async 'exam/postExamStart'(scene) {
    const data = new FormData();
    data.set('cohort', (await someExam(scene)).cohort);
    data.set('title', title);
    return exam.postExamStart(null, data);
  },
  'other-window/loadWindows': async (scene) => windows.loadWindows(await someExam(scene)),
  'other-window/setOtherWindow': async (scene) =>
    windows.setOtherWindow({ ...(await someExam(scene)), for: { account: scene.owner }, ...laterWindow }),
  async 'other-window/removeOtherWindow'(scene) {
    const data = { cohortId: scene.cohort, assignment, accountId: scene.owner, ...laterWindow };
    await database().otherWindow.createMany({ data, skipDuplicates: true });
    return windows.removeOtherWindow({ ...(await someExam(scene)), for: { account: scene.owner } });
  },
  async 'release/releaseExam'({ cohort }) {
    const kata = await addOwnKata(database(), cohort, zebraFolder({ slug: `zebras-${randomUUID().slice(0, 8)}` }));
    await storeExam(cohort, { kata, title: kata });
    return releaseExam({ cohort, assignment: kata, katas: [{ kata, level: 'verdicts' }] });
  },
  async 'room/giveExamTime'(scene) {
    const chosen = { running: [await someSitting(scene)], ended: [(await endSitting(await someSitting(scene))).id] };
    return room.giveExamTime({ ...(await someExam(scene)), ...chosen, minutes: 5, key: randomUUID() });
  },
  async 'seat/admitBrowser'(scene) {
    const { attemptId, sessionId } = await database().examBrowser.create({
      data: { attemptId: await someSitting(scene), sessionId: randomUUID(), arrivedAt: new Date(), seenAt: new Date() },
    });
    return seat.admitBrowser({ attempt: attemptId, session: sessionId });
  },
} satisfies Record<string, (scene: Scene) => Promise<unknown>>;
