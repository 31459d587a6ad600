/** Mistakes that are typical of Python: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'list-is-not-copied': {
    of: 'lists-and-sets.py',
    killedBy: 'stamps-never-change',
    bug: 'A stamp holds the process’s own list, so later events rewrite it.',
    edits: [['self.vector.copy()', 'self.vector']],
  },
  'default-list-of-messages': {
    of: 'counters.py',
    killedBy: 'same-sequence-same-trace',
    bug: 'The list of messages in flight is a default argument, so the next simulation inherits it.',
    edits: [
      [
        'def __init__(self, processes: int, random: Callable[[], float]) -> None:',
        'def __init__(self, processes: int, random: Callable[[], float], in_flight: list[Letter] = []) -> None:',
      ],
      ['self.in_flight: list[Letter] = []', 'self.in_flight = in_flight'],
    ],
  },
  'sorts-the-given-trace': {
    of: 'frozen-clock.py',
    killedBy: 'trace-left-as-given',
    bug: 'The trace is sorted by Lamport time, in place.',
    edits: [
      [
        'def concurrent_pairs(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:',
        [
          'def concurrent_pairs(trace: list[TraceEvent]) -> list[tuple[int, int]]:',
          '    trace.sort(key=lambda event: event.lamport)',
        ],
      ],
    ],
  },
  'shallow-copy-of-a-stamp': {
    of: 'lists-and-sets.py',
    killedBy: 'stamps-never-change',
    bug: 'copy() makes a new stamp, but not a new list.',
    edits: [
      ['from itertools import combinations', ['from copy import copy', 'from itertools import combinations']],
      ['Stamp(self.lamport, self.vector.copy())', 'copy(Stamp(self.lamport, self.vector))'],
    ],
  },
  'adopts-the-message-list': {
    of: 'lists-and-sets.py',
    killedBy: 'message-left-as-received',
    bug: 'The process merges into the message’s list, and keeps that list as its own.',
    edits: [
      [
        [
          'for i, entry in enumerate(message.vector):',
          '    if entry > self.vector[i]:',
          '        self.vector[i] = entry',
        ],
        [
          'merged = message.vector',
          'for i, entry in enumerate(self.vector):',
          '    merged[i] = max(merged[i], entry)',
          'self.vector = merged',
        ],
      ],
    ],
  },
  'counter-of-the-class': {
    of: 'counters.py',
    killedBy: 'only-own-entry-moves',
    bug: 'Without an annotation, the counter is an attribute of the class, which all processes share.',
    edits: [['seen: Counter[int] = field(default_factory=Counter[int])', 'seen = Counter[int]()']],
  },
  'max-of-two-lists': {
    of: 'frozen-clock.py',
    killedBy: 'merge-takes-maximum',
    bug: 'max() of two tuples picks one of them, and merges nothing.',
    edits: [['tuple(map(max, self.vector, other.vector))', 'max(self.vector, other.vector)']],
  },
  'counters-are-added': {
    of: 'counters.py',
    killedBy: 'merge-takes-maximum',
    bug: 'Counter.update() adds the entries up, where a dict’s would replace them.',
    edits: [['self.seen |= counter(message.vector)', 'self.seen.update(counter(message.vector))']],
  },
  'lazy-merge': {
    of: 'lists-and-sets.py',
    killedBy: 'stamps-well-formed',
    bug: 'A receive returns its vector as a map object, not as a list.',
    edits: [
      [
        'return self._tick(message.lamport)',
        ['self._tick(message.lamport)', 'return Stamp(self.lamport, map(max, self.vector, message.vector))'],
      ],
    ],
  },
  'receive-returns-none': {
    of: 'counters.py',
    killedBy: 'stamps-well-formed',
    bug: 'The last line of a receive lacks its return.',
    edits: [['return self.local_event()', 'self.local_event()']],
  },
  'one-queue-many-times': {
    of: 'lists-and-sets.py',
    killedBy: 'never-to-its-sender',
    bug: '[[]] * n is one queue, n times over, so a process can receive its own message.',
    edits: [['[[] for _ in range(processes)]', '[[]] * processes']],
  },
  'number-zero-is-no-number': {
    of: 'lists-and-sets.py',
    killedBy: 'verify-reports-every-fault',
    bug: '`if event.message:` takes message 0 for no message.',
    edits: [['if event.message is not None:', 'if event.message:']],
  },
  'lists-compared-with-less': {
    of: 'frozen-clock.py',
    killedBy: 'concurrent-pairs-complete',
    bug: '< orders tuples like words in a dictionary, so no two are concurrent.',
    edits: [['self.vector != other.vector and all(map(le, self.vector, other.vector))', 'self.vector < other.vector']],
  },
  'round-for-int': {
    of: 'lists-and-sets.py',
    killedBy: 'trace-well-formed',
    bug: 'round() stands for int(), less one to stay in range. That can give -1, which a list accepts as an index.',
    edits: [['int(random() * count)', 'round(random() * count) - 1']],
  },
  'trace-is-an-iterator': {
    of: 'frozen-clock.py',
    killedBy: 'trace-well-formed',
    bug: 'simulate returns an iterator, which would draw only after the call is over.',
    edits: [['list(islice(events(processes, random), ticks))', 'islice(events(processes, random), ticks)']],
  },
  'pairs-are-yielded': {
    of: 'counters.py',
    killedBy: 'answers-well-formed',
    bug: 'concurrent_pairs is a generator.',
    edits: [
      ['pairs: list[tuple[int, int]] = []', ''],
      ['pairs.append((i, j))', 'yield i, j'],
      ['return pairs', ''],
    ],
  },
  'pairs-in-the-order-of-a-set': {
    of: 'lists-and-sets.py',
    killedBy: 'pairs-in-order-once',
    bug: 'The pairs pass through a set, which has no order.',
    edits: [['sorted(faults)', 'list(set(faults))']],
  },
  'past-is-updated-in-place': {
    of: 'lists-and-sets.py',
    killedBy: 'verify-reports-only-faults',
    bug: 'A message shares its sender’s set, and |= adds the sender’s later events to it.',
    edits: [
      [
        [
          'past = known.get(event.process, set())',
          'if event.message is not None:',
          '    past = past | carried.get(event.message, set())',
          '    carried[event.message] = past | {b}',
          'known[event.process] = past | {b}',
        ],
        [
          'past = known.setdefault(event.process, set())',
          'if event.message is not None:',
          '    past |= carried.setdefault(event.message, past)',
        ],
      ],
      ['return sorted(faults)', ['    past.add(b)', 'return sorted(faults)']],
    ],
  },
});
