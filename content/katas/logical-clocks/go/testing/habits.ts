/** Right programs with odd or wasteful habits. Each replaces some functions of solutions/structs-and-slices.go. */

export interface Habit {
  /** Besides the solution's own. */
  imports?: string[];
  code: string;
}

/** A `Verify` around an expression that says whether event i happened before event j. */
const verifyBy = (setUp: string, before: string): string => `
func Verify(trace []clocks.Event) (faults []clocks.Pair) {
	${setUp}
	for i, a := range trace {
		for j, b := range trace {
			if i < j && ${before} && !(a.Lamport < b.Lamport && less(a.Vector, b.Vector)) {
				faults = append(faults, clocks.Pair{i, j})
			}
		}
	}
	return
}
func causes(trace []clocks.Event, i, j int) bool {
	a, b := trace[i], trace[j]
	return i < j && (a.Process == b.Process || a.Kind == clocks.Send && b.Kind == clocks.Receive && a.MessageID == b.MessageID)
}`;

const search = `
func reaches(trace []clocks.Event, from, to int, seen map[int]bool) bool {
	seen[from] = true
	for next := range trace {
		if causes(trace, from, next) && !seen[next] && (next == to || reaches(trace, next, to, seen)) {
			return true
		}
	}
	return false
}`;

/** The contract gives a process no way to end its goroutine, so hundreds of simulations leave thousands behind. */
const actor = (room: number): string => `
type actor struct{ jobs chan func(clocks.Process) }

func NewProcess(id, processes int) clocks.Process {
	a := actor{make(chan func(clocks.Process), ${room})}
	go func() {
		state := replacedNewProcess(id, processes)
		for job := range a.jobs {
			job(state)
		}
	}()
	return a
}
func ask[T any](a actor, job func(clocks.Process) T) T {
	answer := make(chan T)
	a.jobs <- func(p clocks.Process) { answer <- job(p) }
	return <-answer
}
func (a actor) Clock() clocks.Stamp      { return ask(a, clocks.Process.Clock) }
func (a actor) LocalEvent() clocks.Stamp { return ask(a, clocks.Process.LocalEvent) }
func (a actor) Send(to int) clocks.Message {
	return ask(a, func(p clocks.Process) clocks.Message { return p.Send(to) })
}
func (a actor) Receive(m clocks.Message) clocks.Stamp {
	return ask(a, func(p clocks.Process) clocks.Stamp { return p.Receive(m) })
}`;

/** A process that does more in each local event and send. */
const wrapped = (result: string, localEvent: string): string => `
type Process struct {
	clocks.Process
	id int
}

func NewProcess(id, processes int) ${result} { return &Process{replacedNewProcess(id, processes), id} }
func (p *Process) Send(to int) clocks.Message { return clocks.Message{p.id, to, p.LocalEvent()} }
func (p *Process) LocalEvent() clocks.Stamp {
	${localEvent}
}`;

export const habits: Record<string, Habit> = {
  'leaves a goroutine behind for every process': { code: actor(0) },
  'leaves a goroutine with a roomy channel behind for every process': { code: actor(10_000) },
  'returns a pointer type, and locks a mutex': {
    imports: ['sync'],
    code: `var mu sync.Mutex\n${wrapped('*Process', 'mu.Lock(); defer mu.Unlock(); return p.Process.LocalEvent()')}`,
  },
  'copies its stamps through JSON': {
    imports: ['encoding/json'],
    code: wrapped(
      'clocks.Process',
      'text, _ := json.Marshal(p.Process.LocalEvent()); var s clocks.Stamp; json.Unmarshal(text, &s); return s',
    ),
  },
  'logs its events': {
    imports: ['log'],
    code: wrapped('clocks.Process', 's := p.Process.LocalEvent(); log.Printf("process %d: %+v", p.id, s); return s'),
  },
  'closes a map of sets until nothing changes': {
    code: verifyBy(
      `after := map[int]map[int]bool{}
	for i := range trace {
		after[i] = map[int]bool{}
		for j := range trace {
			if causes(trace, i, j) { after[i][j] = true }
		}
	}
	for grown := true; grown; {
		grown = false
		for _, set := range after {
			for j := range set {
				for k := range after[j] {
					if !set[k] { set[k], grown = true, true }
				}
			}
		}
	}`,
      'after[i][j]',
    ),
  },
  'searches afresh for every pair': { code: verifyBy('', 'reaches(trace, i, j, map[int]bool{})') + search },
  'recurses through both causes of an event, and remembers nothing': {
    code: verifyBy(
      `var before func(i, j int) bool
	before = func(i, j int) bool {
		if j <= i { return i == j }
		previous, send := -1, -1
		for k := range j {
			if trace[k].Process == trace[j].Process { previous = k } else if causes(trace, k, j) { send = k }
		}
		return before(i, previous) || before(i, send)
	}`,
      'before(i, j)',
    ),
  },
  'keeps a generic set of printed keys': {
    imports: ['fmt'],
    code: `type Set[T comparable] map[T]struct{}
func (s Set[T]) Has(item T) bool { _, ok := s[item]; return ok }
${verifyBy(
  `key := func(i, j int) string { return fmt.Sprintf("%d->%d", i, j) }
	before := Set[string]{}
	for j := range trace {
		for k := range j {
			if !causes(trace, k, j) { continue }
			for i := range k + 1 {
				if i == k || before.Has(key(i, k)) { before[key(i, j)] = struct{}{} }
			}
		}
	}`,
  'before.Has(key(i, j))',
)}`,
  },
  'declares a matrix that is far too large': {
    code: verifyBy(
      `var before [1000][1000]bool
	for j := range trace {
		for k := range j {
			for i := range k + 1 {
				before[i][j] = before[i][j] || causes(trace, k, j) && (i == k || before[i][k])
			}
		}
	}`,
      'before[i][j]',
    ),
  },
  'starts a goroutine for every pair': {
    imports: ['sort', 'sync'],
    code: `func ConcurrentPairs(trace []clocks.Event) []clocks.Pair {
	found := make(chan clocks.Pair)
	var all sync.WaitGroup
	for j, b := range trace {
		for i, a := range trace[:j] {
			all.Go(func() {
				if !less(a.Vector, b.Vector) && !less(b.Vector, a.Vector) { found <- clocks.Pair{i, j} }
			})
		}
	}
	go func() { all.Wait(); close(found) }()
	pairs := []clocks.Pair{}
	for pair := range found { pairs = append(pairs, pair) }
	sort.Slice(pairs, func(i, j int) bool { return slices.Compare(pairs[i][:], pairs[j][:]) < 0 })
	return pairs
}`,
  },
  'pulls its events from an iterator that it never stops, and recurses for each': {
    imports: ['iter'],
    code: `func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	next, _ := iter.Pull(slices.Values(replacedSimulate(processes, ticks, random)))
	var rest func() []clocks.Event
	rest = func() []clocks.Event {
		if event, ok := next(); ok { return append([]clocks.Event{event}, rest()...) }
		return nil
	}
	return rest()
}`,
  },
  'makes random the source of a rand.Rand': {
    imports: ['math/rand/v2'],
    code: `type source func() float64

func (s source) Uint64() uint64 { return uint64(s() * (1 << 53)) }
func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	return replacedSimulate(processes, ticks, rand.New(source(random)).Float64)
}`,
  },
  'simulates in a goroutine with a timeout, and reserves far too much': {
    imports: ['context', 'time'],
    code: `func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	done := make(chan []clocks.Event)
	go func() { done <- append(make([]clocks.Event, 0, 10_000), replacedSimulate(processes, ticks, random)...) }()
	select {
	case trace := <-done:
		return trace
	case <-ctx.Done():
		return nil
	}
}`,
  },
};
