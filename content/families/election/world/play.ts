/** Plays one election on a coordination service. It checks no rule. */
import type { Steps } from '#grader/check/steps.ts';
import type { Log } from '#grader/kit/world/log.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import type { Happening, Turn } from '#grader/sim/service/history.ts';
import type { ServiceOf } from '#grader/sim/service/service.ts';
import { World } from '#grader/sim/service/world.ts';
import { Aim } from './aim.ts';
import { Clock, waitForALeader } from './clock.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import type { Election } from './election.ts';
import { watchForTheEnd } from './ending.ts';
import { fatesOf } from './fates.ts';
import { Nodes } from './nodes.ts';
import { electionNames, type Fault, type Schedule } from './schedule.ts';
import { storyTraceOf } from './story.ts';

/** Throws a `Crash`, with the trace so far, if the module does not load or a call is misused. */
export function* playElection(
  usual: Coordination<ElectionTypes>,
  schedule: Schedule,
  subject: Subject,
  log: Log,
): Steps<Election> {
  const on = schedule.renamed ? usual.named(electionNames.other) : usual;
  const { seed, latencyMs } = schedule;
  const world: World<ElectionTypes> = new World({
    seed,
    latencyMs,
    service: schedule.lingers ? lingering(on.service) : on.service,
    state: on.initial(schedule),
    programs: subject,
    fateOf: (client, name, routine) => fateOf(client, name, routine),
    afterTurn(turn) {
      logTurn(turn, log);
      nodes.afterTurn(turn);
    },
  });
  const nodes = new Nodes(world, on, schedule, subject);
  const clock = new Clock(world);
  const aim = new Aim(schedule, clock, nodes);

  const inflict = (fault: Fault): void => {
    if (!('who' in fault)) return on.intrusion(fault).forEach((call) => world.apply(call));
    const node = nodes.find(fault.who);
    if (node) nodes.strike(node, fault);
  };
  const fateOf = fatesOf(schedule, { world, on, nodes, aim, inflict });

  for (const [client, at] of schedule.starts.entries())
    if (!schedule.troubles.some(({ rival }) => rival === client)) clock.at(at, () => nodes.start(client));
  for (const fault of schedule.faults) clock.at(fault.at, () => inflict(fault));
  if (schedule.patient) waitForALeader(world, clock, nodes, schedule.ttlMs);
  watchForTheEnd(world, clock, nodes, schedule);

  const election = { ...world.history, on, schedule };
  try {
    yield* world.run();
  } catch (error) {
    if (error instanceof Crash) error.trace = storyTraceOf(election, [election.events.length - 1]);
    throw error;
  }
  for (const event of election.events) logOther(event, log);
  return { ...election, untroubled: !aim.hasStruck };
}

/** A call's draw decides how late its hold expires. Ids come from it too, so it must still vary. */
const lingering = (service: ServiceOf<ElectionTypes>): ServiceOf<ElectionTypes> => ({
  ...service,
  apply: (state, call, origin) => service.apply(state, call, { ...origin, draw: 0.99 + origin.draw / 100 }),
});

const actionCodes = { request: 1, rejected: 2, told: 3, escaped: 4, lead: 5, follow: 6, stopped: 7 };

function logTurn({ at, life, message, actions }: Turn<ElectionTypes>, log: Log): void {
  log.event(at, life.client, message?.id ?? -1);
  for (const action of actions)
    log.answer(actionCodes[action.kind], action.kind === 'lead' ? Math.trunc(action.token) : 0);
}

const coverage: Partial<Record<Happening<ElectionTypes>['kind'], string>> = {
  expired: 'Expiries',
  lost: 'Messages lost',
  crash: 'Crashes',
  pause: 'Pauses',
  cut: 'Nodes cut off',
};

const isRefusal = (aside: ElectionTypes['aside']): boolean => aside.kind === 'write' && aside.refused;

function logOther(event: Happening<ElectionTypes>, log: Log): void {
  if (event.kind === 'turn') return;
  log.event(event.at, event.kind === 'applied' ? (event.message?.id ?? -1) : -2);
  const counted = event.kind === 'aside' ? isRefusal(event.aside) && 'Stale writes refused' : coverage[event.kind];
  if (counted) log.reached(counted);
}
