/** What a passed step shows: the learner's own cluster, up to the moment when it does the new thing. */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { StepSample } from '#grader/kit/stages.ts';
import { nthEvent } from '#grader/kit/step-sample.ts';
import { cluster } from './schedules/directed-clusters.ts';
import type { RaftSchedule, Trigger } from './schedules/schedule.ts';

const network = { delayMinMs: 8, delayMaxMs: 14 };

/** There are several, because the node's own draws decide who stands when. */
const clusters = (endAt: number, how: Partial<Parameters<typeof cluster>[0]> = {}): RaftSchedule[] =>
  range(12).map((seed) => ({
    ...withWorld(cluster({ size: 3, seed, network, calmAt: 2 * endAt, ...how }), { endAt }),
    liveness: null,
  }));

const struck = (on: Trigger['on'], then: Trigger['then'], forMs: number): RaftSchedule[] =>
  clusters(800, { triggers: [{ on, nth: 1, times: 1, then, forMs }] });

const received = (nth: number, type: string) => nthEvent(nth, ({ message }) => message?.type === type);
const leads = ({ state }: TraceEvent): boolean => state['state'] === 'Leader';
const field = (message: TraceMessage | undefined, name: string): unknown =>
  (message?.body as Record<string, unknown> | undefined)?.[name];
const secondRefused = nthEvent(
  1,
  ({ state, sent }) => state['state'] === 'Follower' && field(sent?.[0], 'voteGranted') === false,
);
const olderRefused = nthEvent(
  1,
  ({ message, state, sent }) => sent && Number(field(message, 'term')) < Number(state['currentTerm']),
);
const secondLeader = nthEvent(1, (event) => leads(event) && Number(event.state['currentTerm']) > 1);

function steppedDown({ events }: Trace): number {
  const won = events.findIndex(leads);
  return events.findIndex((event, index) => index > won && event.node === events[won]?.node && !leads(event));
}

function winAfterDuplicate({ events }: Trace): number {
  const won = events.findIndex(leads);
  const votes = events
    .slice(0, won + 1)
    .filter(({ node, message }) => node === events[won]!.node && field(message, 'voteGranted'));
  return new Set(votes.map(({ message }) => message!.from)).size < votes.length ? won : -1;
}

export const samples: Readonly<Record<string, StepSample<RaftSchedule>[]>> = {
  'calm-election': [
    { schedules: clusters(310) },
    { schedules: clusters(320), until: received(4, 'RequestVote') },
    // On a slower network, two nodes stand in one term.
    { schedules: clusters(350, { network: { delayMinMs: 30, delayMaxMs: 40 } }), until: secondRefused },
    { schedules: clusters(350), until: nthEvent(1, leads) },
    { schedules: clusters(400), until: received(4, 'AppendEntries') },
    { schedules: clusters(450), until: received(4, 'AppendEntriesReply') },
  ],
  'crashed-leader': [{ schedules: struck('win', 'crash', 800), until: secondLeader }],
  'bad-network': [
    { schedules: struck('win', 'isolate', 280), until: olderRefused },
    { schedules: struck('win', 'isolate', 280), until: steppedDown },
    { schedules: clusters(350, { size: 4, network: { ...network, duplication: 0.5 } }), until: winAfterDuplicate },
  ],
  restarts: [{ schedules: struck('grant', 'crash', 30), until: nthEvent(1, ({ kind }) => kind === 'restart') }],
};
