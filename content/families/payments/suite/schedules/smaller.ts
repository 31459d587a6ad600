/** Shrinks a schedule of payments: fewer requests, fewer troubles, fewer fixed turns and more ordinary values. */
import { withoutChunks } from '#grader/check/shrink.ts';
import type { History } from '../../world/history.ts';
import { after, type RequestPlan, type Schedule, type Trouble } from '../../world/schedule.ts';
import { slowStore } from './building-blocks.ts';

/** Candidates, boldest first; each is smaller by some measure. */
export function* smallerSchedules(schedule: Schedule, history: History | undefined): Generator<Schedule> {
  const { requests, troubles, turns } = schedule;
  const { startMs, ...onTheUsualDate } = schedule;
  if (startMs !== undefined) yield onTheUsualDate;
  // Once the keys are written out, the requests from which they were derived can go.
  if (history && requests.some(({ clash }) => clash !== undefined))
    yield { ...schedule, requests: history.runs.map(({ plan }) => plan) };
  for (let gone = requests.length - 1; gone >= 0 && requests.length > 1; gone--) yield withoutRequest(schedule, gone);
  for (const fewer of withoutChunks(troubles)) yield { ...schedule, troubles: fewer };
  for (const fewer of withoutChunks(turns)) yield { ...schedule, turns: fewer };
  for (const [index, plan] of requests.entries())
    for (const plainer of plainerRequests(plan, index)) yield { ...schedule, requests: requests.with(index, plainer) };
}

/** One slow read uses up a handler's time for waiting in fewer events than all its polls. */
export function* withShorterWaits(schedule: Schedule, history: History | undefined): Generator<Schedule> {
  for (const { index, calls } of history?.runs ?? []) {
    if (!calls.some(({ verb }) => verb === 'sleep') || calls.some(({ slowed, repeats }) => slowed && !repeats))
      continue;
    for (const nth of [1, 2]) yield { ...schedule, troubles: [...schedule.troubles, slowStore(index, nth, 29_000)] };
  }
}

function* plainerRequests(plan: RequestPlan, index: number): Generator<RequestPlan> {
  const { arrives } = plan;
  if (plan.lost) yield { ...plan, lost: false };
  if (plan.reordered) yield { ...plan, reordered: false };
  if (plan.proxied) yield { ...plan, proxied: false };
  if (index === 0 && (arrives.kind !== 'after' || arrives.ms > 0)) yield { ...plan, arrives: after(0) };
  if (index > 0 && arrives.kind === 'after' && arrives.ms > 10_000) yield { ...plan, arrives: after(10_000) };
}

/** Removes a request with its troubles, and renumbers the later requests. */
function withoutRequest(schedule: Schedule, gone: number): Schedule {
  const { requests, troubles, turns } = schedule;
  const moved = (index: number) => (index > gone ? index - 1 : index);
  return {
    ...schedule,
    requests: requests.toSpliced(gone, 1),
    troubles: troubles.flatMap((trouble): Trouble[] => {
      if ('until' in trouble) return [{ ...trouble, until: moved(trouble.until) }];
      if (!('request' in trouble)) return [trouble];
      return trouble.request === gone ? [] : [{ ...trouble, request: moved(trouble.request) }];
    }),
    turns: turns.filter((turn) => turn !== gone).map(moved),
  };
}
