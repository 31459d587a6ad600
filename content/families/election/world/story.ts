/**
 * Chooses the events that a reader needs.
 *
 * An episode is an event that no message caused, with all that its messages led to. Episodes are told whole or not at
 * all, so a message that is shown has both its ends. One that changes something is always told, and a renewal that goes
 * well never, because its bar shows it. Any other, such as a poll or a retry, is told once until something changes.
 */
import type { Trace } from '#contract/verdict/trace.ts';
import { partOf } from '#grader/kit/world/with-events.ts';
import type { Happening, Message, Turn } from '#grader/sim/service/history.ts';
import { outsider } from '#grader/sim/service/service.ts';
import { changesBetween } from './changes.ts';
import type { ElectionTypes } from './coordination.ts';
import type { Election } from './election.ts';
import { traceOf } from './trace.ts';

type Event = Happening<ElectionTypes>;

interface Episode {
  matters: boolean;
  /** The same for an episode that repeats it. Empty if it is all routine. */
  gist: string;
}

export const storyTraceOf = (election: Election, cited: readonly number[] = []): Trace =>
  partOf(traceOf(election), storyOf(election, cited));

/** Indices, in order. The story includes the `cited` events, and ends with the last of them if there are any. */
export function storyOf(election: Election, cited: readonly number[] = []): number[] {
  const { events } = election;
  const last = cited.length > 0 ? Math.max(...cited) : events.findLastIndex((event) => !isDeadline(event));
  if (last < 0) return [];
  const { at } = events[last]!;
  // A deadline passes before anything else of its millisecond.
  const end = isDeadline(events[last]!) ? events.findIndex((one) => one.at >= at || isDeadline(one)) : last + 1;
  const episodes = episodesOf(
    election,
    Math.max(end, ...cited.map((one) => (isDeadline(events[one]!) ? 0 : one + 1))),
    at,
  );
  for (const index of cited) if (episodes[index]) episodes[index].matters = true;

  const gists = new Set<string>();
  const told: number[] = [];
  for (const [index, episode] of episodes.entries()) {
    if (episode.gist !== '' && !gists.has(episode.gist)) episode.matters = true;
    gists.add(episode.gist);
    // The sender's event shows a loss.
    if (episode.matters && events[index]!.kind !== 'lost') told.push(index);
  }
  // What the resource makes of the last step is the point of some stories.
  const next = events[episodes.length];
  if (next?.kind === 'aside' && next.aside.kind === 'write' && next.at === at) told.push(episodes.length);
  return isDeadline(events[last]!) ? [...told, last] : told;
}

export const isDeadline = (event: Event): boolean => event.kind === 'aside' && event.aside.kind === 'deadline';

/** The episode of each event before `end`. A message that is overdue at `endAt` is no routine. */
function episodesOf({ events, on, initial, schedule }: Election, end: number, endAt: number): Episode[] {
  const episodes: Episode[] = [];
  const underWay = new Set<Message<ElectionTypes>>();
  const tokens: (number | undefined)[] = [];
  /** By client: how often something has changed for it. */
  const epochs = schedule.starts.map(() => 0);
  let state = initial;
  let holdings = on.holdings(state);

  const note = (episode: Episode, client: number, what: string): void =>
    void (episode.gist += `${client} ${epochs[client]} ${what};`);
  const isOverdue = ({ sentAt }: Message<ElectionTypes>, now: number): boolean => now - sentAt > schedule.latencyMs[1];
  const turnsOn = (episode: Episode, client: number): void => {
    episode.matters = true;
    epochs[client]!++;
  };

  const readTurn = (episode: Episode, { life: { client }, cause, actions, sent }: Turn<ElectionTypes>): void => {
    if (cause === 'start') tokens[client] = undefined;
    if (cause === 'start' || cause === 'stop') turnsOn(episode, client);
    for (const action of actions) {
      if (action.kind === 'stopped' || action.kind === 'escaped') turnsOn(episode, client);
      else if (action.kind === 'told') note(episode, client, action.what);
      else if (action.kind === 'rejected') note(episode, client, `${action.request.name} ${action.code}`);
      else if (action.kind === 'request') {
        if (sent.length === 0) note(episode, client, action.name);
      } else {
        const token = action.kind === 'lead' ? action.token : undefined;
        if (token !== tokens[client]) turnsOn(episode, client);
        tokens[client] = token;
      }
    }
  };

  const readState = (episode: Episode, after: unknown): void => {
    if (after === state) return;
    const before = holdings;
    holdings = on.holdings((state = after));
    for (const change of changesBetween(before, holdings)) {
      if (('hold' in change ? change.hold.owner : change.claim.maker) === outsider) continue;
      episode.matters = true;
      if (change.kind === 'removed') epochs.forEach((_, client) => epochs[client]!++);
    }
  };

  for (let index = 0; index < end; index++) {
    const event = events[index]!;
    const message = 'message' in event ? event.message : undefined;
    const episode = (message && episodes[message.sentIn]) ?? { matters: false, gist: '' };
    episodes.push(episode);
    if (message) {
      underWay.delete(message);
      if (event.kind === 'lost') note(episode, message.life.client, `${message.name} lost`);
      else if (isOverdue(message, event.at)) episode.matters = true;
    }
    if ('sent' in event) for (const one of event.sent) underWay.add(one);
    if ('state' in event) readState(episode, event.state);

    if (event.kind === 'turn') readTurn(episode, event);
    else if ('life' in event) turnsOn(episode, event.life.client);
    else if ('client' in event) turnsOn(episode, event.client);
    else if (event.kind === 'aside') episode.matters = true;
    else if (event.kind !== 'applied') continue;
    else if (message) {
      if (!message.routine && !on.provenBy?.(event.answer)) note(episode, message.life.client, message.name);
    } else {
      // One of a burst of neighbours' calls stands for all. The shrinker drops a burst that explains nothing.
      const next = events[index + 1];
      episode.matters ||= event.sent.length > 0 || next?.kind !== 'applied' || next.message !== undefined;
    }
  }
  for (const message of underWay)
    if (isOverdue(message, endAt)) note(episodes[message.sentIn]!, message.life.client, `${message.name} lost`);
  return episodes;
}
