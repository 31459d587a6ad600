/** Hand-written schedules. Each exposes one bug in as few events as possible, long before a random schedule would. */
import { type Move, type Schedule, written } from '../../world/schedule.ts';
import { diagram } from './diagram.ts';

/** One process has 256 events, more than a byte can count, before it sends to the other, which replies. */
const many = 256;
export const longLife = written(2, [
  ...Array.from({ length: many }, (_, at): Move => ({ kind: 'local', at, process: 0 })),
  { kind: 'send', at: many, process: 0, to: 1, message: 0, arrivesAt: many + 1 },
  { kind: 'send', at: many + 2, process: 1, to: 0, message: 1, arrivesAt: many + 3 },
]);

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
