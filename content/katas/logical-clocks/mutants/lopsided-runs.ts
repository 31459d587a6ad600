/** Mutants that go wrong only when one process sends many messages: one bug each, with the rule that must kill it. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const enqueue = 'queues[to].push({ id: nextId, message });';

/** Edits that work out a message's number from `sent`, the earlier sends. */
const numbering = (number: string): Edit[] => [
  ['let nextId = 0;', ['let nextId = 0;', 'const sent: Message[] = [];']],
  [enqueue, [`nextId = ${number};`, 'sent.push(message);', enqueue]],
];

const moreDraws = 'Array.from({ length: 8 }, () => random());';

export default mutants({
  'numbers-wrap-at-a-byte': {
    of: 'class-and-loops.ts',
    killedBy: 'message-numbers-are-unique',
    bug: 'Message numbers start again after 255.',
    edits: numbering('sent.length % 256'),
  },
  'hundred-numbers-per-sender': {
    of: 'class-and-loops.ts',
    killedBy: 'message-numbers-are-unique',
    bug: 'A sender’s message numbers run into those of the next sender.',
    edits: numbering('100 * process + sent.filter(({ from }) => from === process).length'),
  },
  'full-queue-drops-the-oldest': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'A queue keeps only its ten newest messages.',
    edits: [[enqueue, [enqueue, 'if (queues[to].length > 10) queues[to].shift();']]],
  },
  'full-queue-drops-the-newest': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'A message is lost if 32 others are waiting.',
    edits: [[enqueue, `if (queues[to].length < 32) ${enqueue}`]],
  },
  'many-draws-hide-wrapped-numbers': {
    of: 'class-and-loops.ts',
    killedBy: 'message-numbers-are-unique',
    bug: 'Message numbers start again after 255, in a simulation whose sends draw many numbers.',
    edits: numbering(`sent.length % 256; ${moreDraws}`),
  },
  'many-draws-hide-a-full-queue': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'A message is lost if 32 others are waiting, in a simulation whose sends draw many numbers.',
    edits: [[enqueue, [moreDraws, `if (queues[to].length < 32) ${enqueue}`]]],
  },
});
