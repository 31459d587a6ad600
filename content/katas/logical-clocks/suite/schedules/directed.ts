/** Hand-written schedules. Each exposes one bug in as few events as possible, long before a random schedule would. */
import { type Move, type Schedule, written } from '../../world/schedule.ts';
import { diagram } from './diagram.ts';

const late = 26;
const overtaken = Array.from({ length: late }, (_, at): Move => {
  return { kind: 'send', at, process: 0, to: 1, message: at, arrivesAt: 2 * late - 1 - at };
});

/** Process 0 is well ahead when it sends, and process 1 replies. */
const exchangeAfter = (localEvents: number, from: number): Move[] => {
  const at = from + localEvents;
  return [
    ...Array.from({ length: localEvents }, (_, nth): Move => ({ kind: 'local', at: from + nth, process: 0 })),
    { kind: 'send', at, process: 0, to: 1, message: at, arrivesAt: at + 1 },
    { kind: 'send', at: at + 2, process: 1, to: 0, message: at + 2, arrivesAt: at + 3 },
  ];
};

/**
 * A process's first messages arrive last first, and its later ones must count all the same. It goes on to have more
 * events than a byte can count.
 */
export const longLife = written(2, [...overtaken, ...exchangeAfter(256, 2 * late)]);

export const directedSchedules: readonly Schedule[] = [
  // An ordinary execution: a relay, two concurrent sends, one message overtaken and one still in flight.
  diagram('o a . . . o . d . . . . . . e | f', '. . . . a . c . . b . . o f .', '. . o b . . . . d . c e . . .'),
  // A single process.
  diagram('o o o'),
  // A single event, on the second process.
  diagram('.', 'o'),
  // One message.
  diagram(
    'a . .', //
    '. a o',
  ),
  // The receiver's counter is far ahead of the message.
  diagram(
    '. . . a . .', //
    'o o o . a o',
  ),
  // The message is far ahead of the receiver's counter.
  diagram(
    'o o o a . .', //
    '. . . . a o',
  ),
  // The older message arrives last and knows less than the receiver.
  diagram(
    'a o b . . .', //
    '. . . b a o',
  ),
  // Each process sends before it hears from the other.
  diagram(
    'o a . b .', //
    '. . b . a',
  ),
  // Process 2 can learn about process 0 only through process 1.
  diagram(
    'o a . . . .', //
    '. . a b . .',
    '. . . . b o',
  ),
  // The receiver knows more about one process and the message more about another.
  diagram(
    'a . . . . . .', //
    '. b . . . . .',
    '. . a . c . .',
    '. . . b . c o',
  ),
  // The sender has more events before its message arrives.
  diagram(
    'a o o . .', //
    '. . . a o',
  ),
  // The receiver has more events before the judge rereads the receive's stamp and the message.
  diagram(
    'o a . . . b o', //
    '. . a o b . .',
  ),
  // The last of six processes sends to the first, so the entries at both ends of the vector matter.
  diagram(
    '. . a b . .', //
    '. . . . . .',
    '. . . . . .',
    '. . . . . .',
    '. . . . . .',
    'o a . . o b',
  ),
];

/** For counters and fallback modes that outlive a call. */
export const ordinaryAfterMany: Schedule = { ...directedSchedules[0]!, afterMany: true };
