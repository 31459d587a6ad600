/** Rules for `Process` that the judge can check only by driving it directly. */
import { at, Citation, finding } from '../../../../grader/check/finding.ts';
import { invariant } from '../../../../grader/kit/invariant.ts';
import { hasReceive } from './clock-invariants.ts';
import { previousOf } from './clocked.ts';
import { type Driven, type Stop, wrongStart } from './driven.ts';
import { sameStamp, type Stamp, stampText } from './stamp.ts';

/** Cites a process's creation, which precedes every tick and is one event in the drawn trace. */
const atTheStart = (process: number, by: Stamp | Stop) => new Citation(process, 'at the start', by);

export const clocksStartAtZero = invariant<Driven>({
  id: 'clocks-start-at-zero',
  title: 'Both clocks start at zero',
  explanation: 'Before its first event, a process knows of no events.',
  source: 'the contract: “Both clocks start at zero”',
  reached: ({ starts }) => starts.length > 0,
  check(execution) {
    const { starts, processes } = execution;
    const process = wrongStart(execution);
    if (process < 0) return null;
    return finding`Process ${process} of ${processes} had the clocks ${stampText(starts[process]!)} ${atTheStart(process, starts[process]!)}: both must start at zero, with one entry per process.`;
  },
});

export const stampsWellFormed = invariant<Driven>({
  id: 'stamps-well-formed',
  title: 'Stamps match the contract',
  explanation: 'A stamp has a Lamport counter and a vector with one entry per process. All are non-negative integers.',
  source: 'the contract: Stamp, Message, Process',
  reached: ({ events }) => events.length > 0,
  check({ stopped, starts, events }) {
    if (!stopped) return null;
    const { during, because } = stopped;
    if (!during)
      return finding`Process ${starts.length} has no valid clock ${atTheStart(starts.length, stopped)}: ${because}.`;
    const call = { local: 'localEvent()', send: 'send()', receive: 'receive()' }[during.kind];
    return finding`After ${call} on process ${during.process} ${at(events.length, stopped)}, ${because}.`;
  },
});

export const messageNamesBothEnds = invariant<Driven>({
  id: 'message-names-both-ends',
  title: 'A message names its sender and receiver',
  explanation: 'Delivery depends on these two fields.',
  source: 'the contract: Message',
  reached: ({ events }) => events.some(({ addressed }) => addressed),
  check({ events }) {
    const tick = events.findIndex(
      ({ process, peer, addressed }) => addressed && (addressed.from !== process || addressed.to !== peer),
    );
    if (tick < 0) return null;
    const { process, peer, addressed } = events[tick]!;
    return finding`Process ${process} was told to send to process ${peer!} ${at(tick, events[tick])}, but its message says from ${addressed!.from} to ${addressed!.to}.`;
  },
});

export const stampsNeverChange = invariant<Driven>({
  id: 'stamps-never-change',
  title: 'Returned stamps and messages never change',
  // Cites no line, because one event returns the stamp and another changes it.
  explanation:
    'A stamp describes one event. Returning the live vector lets later events rewrite earlier stamps and messages in flight.',
  source: 'the contract: “Stamps and messages handed out never change afterwards”',
  // Stamps are read again only at the end of an execution that was not stopped.
  reached: ({ events, stopped }) => !stopped && events.length > 1,
  check(execution) {
    const { events } = execution;
    const tick = events.findIndex(({ stamp, stampAtEnd }) => !stampAtEnd || !sameStamp(stamp, stampAtEnd));
    if (tick < 0) return null;
    const { process, kind, stamp, stampAtEnd } = events[tick]!;
    const now = stampAtEnd ? stampText(stampAtEnd) : 'no longer a stamp';
    const what = kind === 'send' ? 'The message' : 'The stamp';
    const last = events.findLastIndex((event) => event.process === process);
    if (last === tick)
      return finding`${what} that process ${process} returned ${at(tick)} was ${stampText(stamp)}, but is ${now} at the end: stamps and messages must not change once returned.`;
    return finding`${what} that process ${process} returned ${at(tick)} was ${stampText(stamp)}, but after its event ${at(last)} the same object is ${now}: stamps and messages must not change once returned.`;
  },
});

export const messageLeftAsReceived = invariant<Driven>({
  id: 'message-left-as-received',
  title: 'A received message is not modified',
  explanation: 'The receiver does not own the message, and other code may still read it.',
  source: 'the contract: “a received message is left as it was”',
  reached: (execution) => !execution.stopped && hasReceive(execution),
  check({ events }) {
    const tick = events.findIndex(
      ({ sentAt, messageAtEnd }) =>
        sentAt !== undefined && (!messageAtEnd || !sameStamp(messageAtEnd, events[sentAt]!.stamp)),
    );
    if (tick < 0) return null;
    const { process, sentAt, messageAtEnd } = events[tick]!;
    const now = messageAtEnd ? stampText(messageAtEnd) : 'something else';
    return finding`The message sent ${at(sentAt!)} carried ${stampText(events[sentAt!]!.stamp)}; process ${process}, which received it ${at(tick, events[tick])}, changed that to ${now}: a received message must not be modified.`;
  },
});

export const stampIsClockAfterEvent = invariant<Driven>({
  id: 'stamp-is-clock-after-event',
  title: 'An event is stamped with the updated clocks',
  explanation: 'Advance the clocks first, then stamp the event. `lamport` and `vector` must match the latest stamp.',
  source: 'Lamport 1978, C1 and C2; the contract: Process',
  reached: ({ events }) => events.length > 0,
  check(execution) {
    const tick = execution.events.findIndex(({ stamp, clock }) => !sameStamp(stamp, clock));
    if (tick < 0) return null;
    const { process, kind, stamp, clock } = execution.events[tick]!;
    const previous = previousOf(execution, tick);
    const stale = previous !== undefined && sameStamp(stamp, execution.events[previous]!.clock);
    return finding`Process ${process} stamped its ${kind} event ${at(tick, execution.events[tick])} with ${stampText(stamp)}, but its clocks are ${stampText(clock)} after it${stale ? ': the stamp is older than the event' : ''}. Stamp an event after updating the clocks.`;
  },
});
