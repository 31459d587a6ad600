/** Right handlers with habits that Go's programmers have. Each is a solution with some edits, and must pass. */
import type { Edit } from '#content/testing/mutants.ts';

export interface Habit {
  of: 'claim-and-release.go' | 'waits-on-a-ticker.go' | 'renews-a-lease.go';
  /** Packages that it needs besides the solution's. */
  imports?: readonly string[];
  edits: readonly Edit[];
}

const releases = 'claim-and-release.go';
const waits = 'waits-on-a-ticker.go';
const leases = 'renews-a-lease.go';

const tick = [
  'select {',
  'case <-ticker.C:',
  'case <-ctx.Done():',
  '\treturn failure(fmt.Errorf("awaiting the answer: %w", ctx.Err()))',
  '}',
];
const giveUp = ['if ctx.Err() != nil {', '\treturn failure(ctx.Err())', '}'];
const declared = (...lines: string[]): Edit => ['const Schema', [...lines, '', 'const Schema']];

/** Reads its claim back before it charges, and gives up unless `same` holds. */
const checksItsClaim = (same: string): Habit => ({
  of: releases,
  edits: [
    [
      'resp := charge(',
      [
        `if r, found, _ := env.Store.Get(key); found && !(${same}) {`,
        '\tpanic("not my claim")',
        '}',
        'resp := charge(',
      ],
    ],
  ],
});

/** Jitter puts the clock between two milliseconds. */
const stamps = (time: string): Habit => ({
  of: leases,
  imports: ['math/rand/v2'],
  edits: [
    ['l.token = time.Now()', ['time.Sleep(rand.N(time.Millisecond))', `l.token = ${time}`]],
    ['CreatedAt: time.Now()}', `CreatedAt: ${time}}`],
    ['time.Sleep(pause)', 'time.Sleep(rand.N(pause))'],
  ],
});

export const oddHabits: Readonly<Record<string, Habit>> = {
  'compares its record’s time with == and Equal': checksItsClaim('r == mine && r.CreatedAt.Equal(mine.CreatedAt)'),
  'uses raw bytes as its hash and its keys': {
    of: releases,
    imports: ['crypto/sha256', 'fmt'],
    edits: [
      ['env.Hash(req.Body),', 'digest(fmt.Sprint(req.Body)),'],
      ['earlier, err := claim(', ['key = digest(key)', 'earlier, err := claim(']],
      ['request_hash    text', 'request_hash    bytea'],
      declared('func digest(s string) string {', '\tsum := sha256.Sum256([]byte(s))', '\treturn string(sum[:])', '}'),
    ],
  },
  'sleeps with jitter': stamps('time.Now()'),
  'truncates its time to milliseconds, in UTC': stamps('time.Now().UTC().Truncate(time.Millisecond)'),
  'rounds its time to microseconds, in another zone': stamps(
    'time.Now().In(time.FixedZone("", 3600)).Round(time.Microsecond)',
  ),
  'polls with time.Sleep': { of: waits, edits: [[tick, [...giveUp, 'time.Sleep(50 * time.Millisecond)']]] },
  'polls without a pause': { of: waits, edits: [[tick, giveUp]] },
  'polls on a fast ticker': { of: waits, edits: [['pollEvery = time.Second', 'pollEvery = 10 * time.Millisecond']] },
  'counts its polls, and leaves a ticker and a context running': {
    of: waits,
    edits: [
      ['defer cancel()', '_ = cancel'],
      ['defer ticker.Stop()', ''],
      ['for {', 'for polls := 0; ; polls++ {'],
      [
        tick,
        [
          'if <-time.After(pollEvery); polls == 30 {',
          '\t<-ctx.Done()',
          '\t<-ticker.C',
          '\treturn failure(ctx.Err())',
          '}',
        ],
      ],
    ],
  },
  'races its charge against time.After': {
    of: releases,
    edits: [
      [
        'resp := charge(env.Processor, key, req.Body)',
        'resp := race(func() payments.Response { return charge(env.Processor, key, req.Body) })',
      ],
      declared(
        'func race(f func() payments.Response) payments.Response {',
        '\tdone := make(chan payments.Response)',
        '\tgo func() { done <- f() }()',
        '\tselect {',
        '\tcase resp := <-done:',
        '\t\treturn resp',
        '\tcase <-time.After(31 * time.Second):',
        '\t\treturn refusal(504, "Too slow")',
        '\t}',
        '}',
      ),
    ],
  },
  'settles in a deferred function': {
    of: releases,
    edits: [
      ['req payments.Request) payments.Response {', 'req payments.Request) (resp payments.Response) {'],
      ['resp := charge(', ['defer func() { _ = settle(env.Store, key, mine, resp) }()', 'resp = charge(']],
      ['_ = settle(env.Store, key, mine, resp)', ''],
    ],
  },
  'panics on an error, and recovers': {
    of: waits,
    edits: [
      [
        'key, hash string) payments.Response {',
        [
          'key, hash string) (resp payments.Response) {',
          '\tdefer func() {',
          '\t\tif err, ok := recover().(error); ok {',
          '\t\t\tresp = failure(err)',
          '\t\t}',
          '\t}()',
        ],
      ],
      ['return failure(fmt.Errorf("reading the record: %w", err))', 'panic(err)'],
    ],
  },
  'stores in a goroutine that it waits for, under a mutex': {
    of: releases,
    imports: ['sync'],
    edits: [
      [
        '_ = settle(env.Store, key, mine, resp)',
        [
          'var wg sync.WaitGroup',
          'wg.Go(func() { mu.Lock(); defer mu.Unlock(); _ = settle(env.Store, key, mine, resp) })',
          'wg.Wait()',
        ],
      ],
      declared('var mu sync.Mutex'),
    ],
  },
  'hashes with crypto/sha256, and prefixes its keys': {
    of: waits,
    imports: ['crypto/sha256', 'encoding/json'],
    edits: [
      ['env.Hash(req.Body),', 'digest(req.Body),'],
      ['record := payments.Record{', ['key = fmt.Sprintf("pay\\x00<%q>", key)', 'record := payments.Record{']],
      declared(
        'func digest(v any) string {',
        '\ttext, _ := json.Marshal(v)',
        '\treturn fmt.Sprintf("%x", sha256.Sum256(text))',
        '}',
      ),
    ],
  },
  'answers with json.RawMessage, and decodes what it stored': {
    of: releases,
    imports: ['encoding/json', 'fmt'],
    edits: [
      ['Body: paid}', 'Body: json.RawMessage(fmt.Sprintf(`{ "note": "<é&>", "id": %q, "fee": 1.50 }`, paid.ID))}'],
      [
        'return theirs.Response, nil',
        [
          'var body map[string]any',
          'err := json.Unmarshal(theirs.Response.Body.(json.RawMessage), &body)',
          'return &payments.Response{Status: theirs.Response.Status, Body: body}, err',
        ],
      ],
    ],
  },
  'answers with structs, a time, its own MarshalJSON and nil': {
    of: releases,
    edits: [
      ['Body: paid}', 'Body: &receipt{Charge: paid, At: time.Unix(0, 0), Serial: 1<<63 - 1}}'],
      ['Body: body}', 'Body: map[bool]any{true: body}[status == 402]}'],
      declared(
        'type receipt struct {',
        '\tpayments.Charge',
        '\tAt     time.Time',
        '\tSerial int64',
        '\tShop   shop',
        '}',
        '',
        'type shop struct{}',
        '',
        'func (shop) MarshalJSON() ([]byte, error) { return []byte(`"dojo"`), nil }',
      ),
    ],
  },
  'changes its response after it has stored it': {
    of: releases,
    edits: [['\treturn err\n}', '\t*mine.Response = payments.Response{}\n\treturn err\n}']],
  },
  'reads its record back to complete it': {
    of: releases,
    edits: [
      [
        'mine.Status, mine.Response =',
        [
          'if stored, found, err := store.Get(key); err == nil && found && stored.CreatedAt.Equal(mine.CreatedAt) {',
          '\tmine = stored',
          '}',
          'mine.Status, mine.Response =',
        ],
      ],
    ],
  },
  'renews its lease from a goroutine while it charges': {
    of: leases,
    edits: [
      [
        'charge, err := processor.Charge(p, "charge/"+l.key)',
        ['stop := l.keepAlive()', 'charge, err := processor.Charge(p, "charge/"+l.key)', 'stop()'],
      ],
      // Renewals that fail take time, so the lease may end before a Delete arrives.
      ['_ = l.store.Delete(l.key)', 'if time.Since(l.token) < leaseTerm-30*time.Second { _ = l.store.Delete(l.key) }'],
      declared(
        'func (l *lease) keepAlive() (stop func()) {',
        '\tdone, ticker := make(chan struct{}), time.NewTicker(10*time.Second)',
        '\tgo func() {',
        '\t\tfor {',
        '\t\t\tselect {',
        '\t\t\tcase <-ticker.C:',
        '\t\t\t\t_ = l.renew()',
        '\t\t\tcase <-done:',
        '\t\t\t\treturn',
        '\t\t\t}',
        '\t\t}',
        '\t}()',
        '\treturn func() { done <- struct{}{} }',
        '}',
      ),
    ],
  },
  'leaves a goroutine that sweeps a cache for ever': {
    of: releases,
    edits: [
      declared('func init() {', '\tgo func() {', '\t\tfor range time.Tick(time.Minute) {', '\t\t}', '\t}()', '}'),
    ],
  },
  'only glances at its deadline’s channel': {
    of: waits,
    edits: [
      ['defer cancel()', ['cancel()', 'deadline := time.After(patience)', '_ = ctx']],
      [
        tick,
        ['select {', 'case <-deadline:', '\treturn failure(context.DeadlineExceeded)', 'default:', '}', '<-ticker.C'],
      ],
    ],
  },
};
