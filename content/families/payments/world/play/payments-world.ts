/** What Run needs on every store, such as whether a learner has started on the handler. */
import type { Steps } from '#grader/check/steps.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { WorldStage } from '#grader/kit/world/started.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { defineWorld, type KitWorld } from '#grader/kit/world/world.ts';
import type { Run } from '../runs.ts';
import { at0, request } from '../schedule.ts';
import type { Store } from '../store.ts';
import { playSchedule } from './play.ts';
import { visible } from './visible.ts';

/** Advice that offered only a new id would lead to a double charge. */
const sameKey = 'environment.hash: a downstream key must be the same on every retry, so it cannot be random';

/** The world of a payments handler on this store. */
export const paymentsWorld = (store: Store): KitWorld =>
  defineWorld({
    exports: { handlePayment: 'function' },
    instead: {
      'to wait': 'environment.sleep',
      'to repeat': 'a loop that awaits environment.sleep',
      'to cancel': 'a flag that your code checks after environment.sleep, because a sleep cannot be cancelled',
      'the time': 'environment.now(), but keep the time out of a downstream key',
      chance: store.readable ? sameKey : `${sameKey}. For a token that marks one attempt, use environment.uuid()`,
    },
    stages: [handlerStage(store)],
    visible: (subject, _seed, started) => (started('handler') ? visible(store, subject) : null),
  });

export const handlerStage = (store: Store): WorldStage => ({
  id: 'handler',
  title: 'The whole handler',
  *started(subject) {
    return (yield* handlerIsStarted(store, subject)) || { missing: '`handlePayment`' };
  },
});

/** Clients' keys are usually UUIDs, and kata 3 lets its table rely on that. */
const key = '8e03978e-40d5-43e8-bc93-6894a57f9324';

export function* onePayment(store: Store, subject: Subject): Steps<Run> {
  const schedule = { requests: [request(at0, { key })], troubles: [], turns: [] };
  const { runs } = yield* playSchedule(store, schedule, subject, silent);
  return runs[0]!;
}

/** The bodies that the starter and the signatures for an attempt from memory answer with. */
const unwrittenBodies = ['{"error":"not written yet"}', 'null'];

function* handlerIsStarted(store: Store, subject: Subject): Steps<boolean> {
  const { calls, end } = yield* onePayment(store, subject);
  const answer = end.kind === 'answered' ? end.response : null;
  return calls.length > 0 || answer?.status !== 503 || !unwrittenBodies.includes(answer.body);
}
