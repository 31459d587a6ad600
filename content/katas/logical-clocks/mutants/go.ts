/** Mistakes that are typical of Go: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'struct-copy-shares-its-slice': {
    of: 'structs-and-slices.go',
    killedBy: 'stamps-never-change',
    bug: 'Copying the struct does not copy its slice, so later events rewrite the stamp.',
    edits: [['stamp.Vector = slices.Clone(p.now.Vector)', '']],
  },
  'append-to-its-own-start': {
    of: 'channels.go',
    killedBy: 'stamps-never-change',
    bug: 'Appending to entries[:0] reuses the same memory, so it makes no copy.',
    edits: [
      ['"slices"', ''],
      ['slices.Clone(c.entries)', 'append(c.entries[:0], c.entries...)'],
    ],
  },
  'copy-into-a-nil-slice': {
    of: 'structs-and-slices.go',
    killedBy: 'stamps-well-formed',
    bug: 'copy does not grow its destination, so the vector stays empty.',
    edits: [
      [
        ['stamp := p.now', 'stamp.Vector = slices.Clone(p.now.Vector)'],
        ['stamp := clocks.Stamp{Lamport: p.now.Lamport}', 'copy(stamp.Vector, p.now.Vector)'],
      ],
    ],
  },
  'append-after-make': {
    of: 'vector-type.go',
    killedBy: 'stamps-well-formed',
    bug: 'make has already filled the slice with zeros, so append doubles its length.',
    edits: [['joined[i] = max(v[i], w[i])', 'joined = append(joined, max(v[i], w[i]))']],
  },
  'value-receiver': {
    of: 'channels.go',
    killedBy: 'lamport-exceeds-both',
    bug: 'A method with a value receiver raises only a copy of the Lamport counter.',
    edits: [['func (c *lamportClock) witness', 'func (c lamportClock) witness']],
  },
  'value-receiver-ticks': {
    of: 'vector-type.go',
    killedBy: 'stamp-is-clock-after-event',
    bug: 'LocalEvent has a value receiver, so the stamp advances but the process does not.',
    edits: [['func (p *process) LocalEvent', 'func (p process) LocalEvent']],
  },
  'merges-into-the-range-variable': {
    of: 'structs-and-slices.go',
    killedBy: 'merge-takes-maximum',
    bug: 'range hands out a copy of each entry, so raising it changes nothing.',
    edits: [
      [
        ['for i, entry := range m.Vector {', '\tp.now.Vector[i] = max(p.now.Vector[i], entry)'],
        ['for i, entry := range p.now.Vector {', '\tentry = max(entry, m.Vector[i])'],
      ],
    ],
  },
  'merges-into-the-message': {
    of: 'vector-type.go',
    killedBy: 'message-left-as-received',
    bug: 'The message is passed by value, but its slice is shared, and join writes to it.',
    edits: [['joined := make(vector, len(v))', 'joined := w']],
  },
  'sender-left-at-zero': {
    of: 'structs-and-slices.go',
    killedBy: 'message-names-both-ends',
    bug: 'The literal leaves out From, so every message claims to come from process 0.',
    edits: [['From: p.id, ', '']],
  },
  'message-id-left-at-zero': {
    of: 'structs-and-slices.go',
    killedBy: 'message-numbers-are-unique',
    bug: 'A send never sets its MessageID, so all have the number 0.',
    edits: [['event.MessageID, event.Stamp = sent, message.Stamp', 'event.Stamp = message.Stamp']],
  },
  'trace-made-with-a-length': {
    of: 'structs-and-slices.go',
    killedBy: 'trace-well-formed',
    bug: 'make gets a length in place of a capacity, so the events follow as many empty ones.',
    edits: [['make([]clocks.Event, 0, ticks)', 'make([]clocks.Event, ticks)']],
  },
  'deletes-from-a-copy-of-the-queue': {
    of: 'structs-and-slices.go',
    killedBy: 'delivered-once',
    bug: 'The shorter slice goes into a local variable, so the queue keeps its length.',
    edits: [
      [
        ['next := queues[id][i]', 'queues[id] = slices.Delete(queues[id], i, i+1)'],
        ['queue := queues[id]', 'next := queue[i]', 'queue = append(queue[:i], queue[i+1:]...)'],
      ],
    ],
  },
  'queues-share-their-memory': {
    of: 'structs-and-slices.go',
    killedBy: 'never-to-its-sender',
    bug: 'All queues start as one empty slice with spare room, so an append overwrites another queue’s letter.',
    edits: [
      [
        'queues := make([][]letter, processes)',
        'queues := slices.Repeat([][]letter{make([]letter, 0, ticks)}, processes)',
      ],
    ],
  },
  'map-order-picks-the-message': {
    of: 'vector-type.go',
    killedBy: 'same-sequence-same-trace',
    bug: 'The keys of a map come in another order each time, so the same draw picks another message.',
    edits: [['slices.Sorted(maps.Keys(queue))', 'slices.Collect(maps.Keys(queue))']],
  },
  'draws-from-math-rand': {
    of: 'structs-and-slices.go',
    killedBy: 'same-sequence-same-trace',
    bug: 'The choices come from math/rand, not from random.',
    edits: [
      ['"slices"', ['"math/rand"', '"slices"']],
      ['int(random() * float64(n))', 'rand.Intn(n)'],
    ],
  },
  'seeds-math-rand-once': {
    of: 'channels.go',
    killedBy: 'randomness-decides',
    bug: 'One number from random seeds a generator, which then makes every choice.',
    edits: [
      ['"slices"', ['"math/rand/v2"', '"slices"']],
      [
        'pick := func(n int) int { return int(random() * float64(n)) }',
        ['dice := rand.New(rand.NewPCG(uint64(random()*(1<<53)), 0))', 'pick := dice.IntN'],
      ],
      ['roll := random()', 'roll := dice.Float64()'],
    ],
  },
  'converts-before-it-multiplies': {
    of: 'channels.go',
    killedBy: 'every-pair-exchanges-messages',
    bug: 'int(random()) is always 0, so every message goes to the next process.',
    edits: [['pick(processes-1)', 'int(random())*(processes-1)']],
  },
  'sorts-the-trace-in-place': {
    of: 'structs-and-slices.go',
    killedBy: 'trace-left-as-given',
    bug: 'The slice is passed by value, but sorting it still reorders the caller’s events.',
    edits: [
      [
        'var pairs []clocks.Pair',
        [
          'slices.SortStableFunc(trace, func(a, b clocks.Event) int { return a.Lamport - b.Lamport })',
          'var pairs []clocks.Pair',
        ],
      ],
    ],
  },
  'slices-compare-for-less': {
    of: 'vector-type.go',
    killedBy: 'concurrent-pairs-complete',
    bug: 'slices.Compare orders vectors like words in a dictionary, so no two are concurrent.',
    edits: [
      [
        [
          'atMost := func(a, b int) bool { return a <= b }',
          'return slices.EqualFunc(v, w, atMost) && !slices.Equal(v, w)',
        ],
        'return slices.Compare(v, w) < 0',
      ],
    ],
  },
  'index-of-the-subslice': {
    of: 'structs-and-slices.go',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'A range over trace[i+1:] counts from 0 again, so j is no index into the trace.',
    edits: [
      [
        ['for j := i + 1; j < len(trace); j++ {', '\tif b := trace[j]; !less'],
        ['for j, b := range trace[i+1:] {', '\tif !less'],
      ],
    ],
  },
  'local-event-carries-message-zero': {
    of: 'structs-and-slices.go',
    killedBy: 'verify-reports-only-faults',
    bug: 'A local event has the MessageID 0, and is taken for the receive of message 0.',
    edits: [['b.Kind == clocks.Receive && carriers[b.MessageID]', 'b.Kind != clocks.Send && carriers[b.MessageID]']],
  },
  'message-zero-is-no-message': {
    of: 'vector-type.go',
    killedBy: 'verify-reports-every-fault',
    bug: 'The MessageID 0 is taken for the zero value of an event that has no message.',
    edits: [
      ['carried[event.MessageID] = past', ['if event.MessageID != 0 {', '\tcarried[event.MessageID] = past', '}']],
    ],
  },
  'pairs-in-the-order-of-a-map': {
    of: 'channels.go',
    killedBy: 'pairs-in-order-once',
    bug: 'The pairs pass through a map, which has no order.',
    edits: [
      ['"slices"', ['"maps"', '"slices"']],
      ['(pairs []clocks.Pair) {', ['[]clocks.Pair {', '\tpairs := map[clocks.Pair]bool{}']],
      ['pairs = append(pairs, clocks.Pair{i, j})', 'pairs[clocks.Pair{i, j}] = true'],
      ['return pairs', 'return slices.Collect(maps.Keys(pairs))'],
    ],
  },
  'pairs-in-the-order-of-goroutines': {
    of: 'channels.go',
    killedBy: 'pairs-in-order-once',
    bug: 'A goroutine per event adds its pairs under a mutex, and nothing sorts them.',
    edits: [
      ['for i := range trace {', ['var mu sync.Mutex', 'row := func(i int) {', '\tmu.Lock()', '\tdefer mu.Unlock()']],
      [
        'return pairs',
        [
          'var rows sync.WaitGroup',
          'for i := range trace {',
          '\trows.Go(func() { row(i) })',
          '}',
          'rows.Wait()',
          'return pairs',
        ],
      ],
    ],
  },
  'tick-races-the-merge': {
    of: 'channels.go',
    killedBy: 'lamport-exceeds-both',
    bug: 'A receive merges in one goroutine and ticks in another, which may take the mutex first.',
    edits: [
      [
        ['p.lamport.witness(m.Lamport)', 'p.vector.witness(m.Vector)', 'return p.LocalEvent()'],
        [
          'var mu sync.Mutex',
          'var steps sync.WaitGroup',
          'steps.Go(func() { mu.Lock(); p.lamport.witness(m.Lamport); mu.Unlock() })',
          'steps.Go(func() { mu.Lock(); p.lamport.tick(); mu.Unlock() })',
          'steps.Wait()',
          'p.vector.witness(m.Vector)',
          'return clocks.Stamp{Lamport: p.lamport.time, Vector: p.vector.tick()}',
        ],
      ],
    ],
  },
});
