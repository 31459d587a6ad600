/** Rules for `Process` that the judge can check only by driving it directly. */
import { at, finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { startedWrongly, unreadable } from '../../world/early-end.ts';
import { sameStamp, stampText } from '../../world/stamp.ts';
import { clockBefore, type Driven } from '../books/clocked.ts';
import * as clock from './clocks.ts';

export const clocksStartAtZero = defineRule<Driven>({
  id: 'clocks-start-at-zero',
  title: 'Both clocks start at zero',
  headline: 'A clock did not start at zero',
  explanation: 'Each counter counts events, and a new process knows of none. Any other start shifts every later stamp.',
  source: 'the task: “All start at zero”',
  reached: ({ starts }) => starts.length > 0,
  check: startedWrongly,
});

export const stampsWellFormed = defineRule<Driven>({
  id: 'stamps-well-formed',
  title: 'Stamps match the contract',
  headline: 'A stamp or clock could not be read',
  explanation:
    'Stamps can be compared only if each has a Lamport counter and one entry per process, all non-negative integers.',
  source: 'the contract: Stamp, Message, Process',
  reached: ({ events }) => events.length > 0,
  check: unreadable,
});

export const messageNamesBothEnds = defineRule<Driven>({
  id: 'message-names-both-ends',
  title: 'A message names its sender and receiver',
  headline: 'A message named the wrong sender or receiver',
  explanation: 'The caller delivers a message by its `from` and `to`, so wrong ones send it to the wrong process.',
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

export const stampsNeverChange = defineRule<Driven>({
  id: 'stamps-never-change',
  title: 'Returned stamps and messages never change',
  headline: 'A stamp changed after it was returned',
  // Cites no line, because one event returns the stamp and another changes it.
  explanation:
    'A stamp describes one event. Returning the live vector lets later events rewrite earlier stamps and messages in flight.',
  source: 'the task: “Never modify a stamp, message or trace”',
  // Stamps are read again only at the end of an execution that was not stopped.
  reached: ({ events, stopped }) => !stopped && events.length > 1,
  check(execution) {
    const { events } = execution;
    const tick = events.findIndex(({ stamp, stampAtEnd }) => !stampAtEnd || !sameStamp(stamp, stampAtEnd));
    if (tick < 0) return null;
    const { process, kind, stamp, stampAtEnd } = events[tick]!;
    const now = stampAtEnd ? stampText(stampAtEnd) : 'no longer a stamp';
    const what = kind === 'send' ? 'message' : 'stamp';
    const change = `It was ${stampText(stamp)}, and is now ${now}.`;
    const last = events.findLastIndex((event) => event.process === process);
    if (last === tick)
      return finding`Process ${process} returned a ${what} ${at(tick)}, and the same object changed afterwards. ${change}`;
    return finding`Process ${process} returned a ${what} ${at(tick)}, and the same object had changed after its event ${at(last)}. ${change}`;
  },
});

export const messageLeftAsReceived = defineRule<Driven>({
  id: 'message-left-as-received',
  title: 'A received message is not modified',
  headline: 'A receiver modified its message',
  explanation:
    'A message holds the stamp of its send, and the sender or a trace may still refer to it. Modifying it rewrites the past.',
  source: 'the task: “Never modify a stamp, message or trace”',
  reached: (execution) => !execution.stopped && clock.hasReceive(execution),
  check({ events }) {
    const tick = events.findIndex(
      ({ sentAt, messageAtEnd }) =>
        sentAt !== undefined && (!messageAtEnd || !sameStamp(messageAtEnd, events[sentAt]!.stamp)),
    );
    if (tick < 0) return null;
    const { process, sentAt, messageAtEnd } = events[tick]!;
    const now = messageAtEnd ? stampText(messageAtEnd) : 'something else';
    return finding`A message sent ${at(sentAt!)} reached process ${process} ${at(tick, events[tick])}, and the receiver modified it. It carried ${stampText(events[sentAt!]!.stamp)}, and now carries ${now}.`;
  },
});

export const stampIsClockAfterEvent = defineRule<Driven>({
  id: 'stamp-is-clock-after-event',
  title: 'An event is stamped with the updated clocks',
  headline: 'A stamp differed from its process’s clocks',
  explanation:
    'A stamp must count the event that it describes. If it lags behind the clocks, a receiver never learns of the send itself.',
  source: 'Lamport 1978, C1 and C2; the contract: Process',
  reached: ({ events }) => events.length > 0,
  check(execution) {
    const tick = execution.events.findIndex(({ stamp, clock }) => !sameStamp(stamp, clock));
    if (tick < 0) return null;
    const { process, kind, stamp, clock } = execution.events[tick]!;
    const stale = sameStamp(stamp, clockBefore(execution, tick));
    const advice = stale ? 'A stamp must count its own event' : 'The two must be equal';
    return finding`Process ${process} had a ${kind} event ${at(tick, execution.events[tick])}, and its stamp ${stale ? 'is older than the event' : 'differs from its clocks'}. The stamp is ${stampText(stamp)}, but the clocks are ${stampText(clock)}. ${advice}.`;
  },
});

/** The first stage's rules, worst first. They are also all that an attempt from memory asks for. */
export const processRules = [
  clocksStartAtZero,
  stampsWellFormed,
  messageNamesBothEnds,
  stampsNeverChange,
  messageLeftAsReceived,
  stampIsClockAfterEvent,

  clock.onlyOwnEntryMoves,
  clock.ownEntryCountsEvents,
  clock.mergeTakesMaximum,
  clock.lamportAdvancesByOne,
  clock.lamportExceedsBoth,
  clock.vectorOrderIsCausality,
];
