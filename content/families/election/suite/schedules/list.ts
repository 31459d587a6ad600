/** The one list of directed schedules for all elections. */
import type { Schedule } from '../../world/schedule.ts';
import type { Calls } from './building-blocks.ts';
import * as directed from './directed.ts';
import { edges, lastMoments } from './edges.ts';
import { afterAnExpiry, afterATimeout, stopsInBackOffs } from './leftovers.ts';
import { neighbours } from './neighbours.ts';
import { overtaking } from './overtaking.ts';
import { repeated } from './repeated.ts';
import { rivals, rivalsInHangs } from './rivals.ts';
import { secondTries } from './second-tries.ts';

const group = <Id extends string>(id: Id, title: string, schedules: readonly Schedule[]) => ({ id, title, schedules });

export const sharedGroups = (calls: Calls) => [
  group('calm', 'Nothing goes wrong', directed.calm),
  group('departures', 'A node stops, crashes or restarts', directed.departures),
  group('stale-answers', 'Each answer comes too late to be true', directed.staleAnswers(calls)),
  group('late-answers', 'Each answer comes late', directed.lateAnswers(calls)),
  group('races', 'The node ahead goes at each await', directed.races),
  group('pauses', 'A node is paused', directed.pauses),
  group('cuts', 'A node is cut off', directed.cuts),
  group('blinks', 'A node is cut off for a moment', directed.blinks),
  group('lost-calls', 'Each call or its answer is lost', directed.lostCalls(calls)),
  group('blows', 'A node is struck at each await', directed.faultsAtEveryAwait),
  group('again', 'One fault follows another', directed.oneAfterAnother(calls)),
  group('edges', 'Each answer comes as a proof ends', edges(calls)),
  group('last-moments', 'A node wins as its proof ends', lastMoments(calls)),
  group('overtaking', 'Calls overtake one another', overtaking(calls)),
  group('after-expiry', 'An answer comes after an expiry and a fresh start', afterAnExpiry(calls)),
  group('after-timeout', 'An answer comes after a node may have given up on it', afterATimeout),
  group('back-offs', 'A node is stopped while it waits to try again', stopsInBackOffs(calls)),
  group('compactions', 'The history is dropped at each await', directed.compactions),
  group('neighbours', 'Others use the service', neighbours),
  group('rivals', 'A rival leads and leaves at each await', rivals),
  group('rivals-in-hangs', 'A rival leads and leaves while each call hangs', rivalsInHangs),
  group('second-tries', 'A call fails while the order of the nodes changes', secondTries(calls)),
  group('repeated', 'Life goes on after many faults', repeated(calls)),
];

type Group = ReturnType<typeof sharedGroups>[number];

/** How one service's schedules differ from the list. */
export interface ServiceSchedules {
  calls: Calls;
  /** Each group that it leaves out, with the reason. */
  omitted: Partial<Record<Group['id'], string>>;
  /** Each aims at a call that only this service has. Any other schedule belongs in the list. */
  own: readonly Schedule[];
}

export const groupsOf = ({ calls, omitted, own }: ServiceSchedules) => [
  ...sharedGroups(calls).filter(({ id }) => !omitted[id]),
  group('own', 'What only this service does', own),
];
