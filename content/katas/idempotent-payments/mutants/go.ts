/** Mutants that are typical of Go: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'ignored-bool': {
    of: 'claim-and-release.go',
    killedBy: 'charged-with-a-claim',
    bug: 'Takes a nil error from Insert for the claim, and drops the bool.',
    edits: [
      [
        [
          'inserted, err := store.Insert(key, mine, payments.KeyTTL)',
          'if err != nil || inserted {',
          '\treturn nil, err',
        ],
        ['_, err := store.Insert(key, mine, payments.KeyTTL)', 'if err == nil {', '\treturn nil, nil'],
      ],
    ],
  },
  'ignored-error': {
    of: 'claim-and-release.go',
    killedBy: 'unavailable-is-503',
    bug: 'Drops the error of Get, so an unavailable store looks like a missing record.',
    edits: [['theirs, found, err := store.Get(key)', 'theirs, found, _ := store.Get(key)']],
  },
  'shadowed-err': {
    of: 'renews-a-lease.go',
    killedBy: 'answer-names-a-charge',
    bug: 'The loop declares its own err, so the last failed try returns the outer nil.',
    edits: [
      [') (payments.Charge, error) {', ') (charge payments.Charge, err error) {'],
      ['; ; try, pause', '; try <= maxTries; try, pause'],
      [' || try == maxTries', ''],
      ['\t\t}\n\t}\n}\n\nfunc isTransient', '\t\t}\n\t}\n\treturn charge, err\n}\n\nfunc isTransient'],
    ],
  },
  'package-level-mutex': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'charged-with-a-claim',
    bug: 'Reads and then writes under a mutex, which no other server sees.',
    edits: [
      ['"time"', ['"sync"', '"time"']],
      ['var errOtherBody', ['var mu sync.Mutex', '', 'var errOtherBody']],
      [
        'inserted, err := env.Store.Insert(key, record, payments.KeyTTL)',
        [
          'mu.Lock()',
          '_, found, err := env.Store.Get(key)',
          'if err == nil && !found {',
          '\t_, err = env.Store.Insert(key, record, payments.KeyTTL)',
          '}',
          'mu.Unlock()',
        ],
      ],
      ['if !inserted {', 'if found {'],
    ],
  },
  'package-level-map': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'declined-is-final',
    bug: 'Keeps its answers in a map, which no other server sees.',
    edits: [
      ['var errOtherBody', ['var answers = map[string]payments.Response{}', '', 'var errOtherBody']],
      ['if !inserted {', ['if resp, ok := answers[key]; ok {', '\treturn resp', '} else if !inserted {']],
      [
        [
          'if _, err := env.Store.Update(key, record); err != nil {',
          '\treturn failure(fmt.Errorf("storing the answer: %w", err))',
          '}',
        ],
        'answers[key] = resp',
      ],
    ],
  },
  'defer-releases-the-key': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'completed-is-terminal',
    bug: 'Defers the deletion of its claim, as if the claim were a lock.',
    edits: [['resp := pay(', ['defer env.Store.Delete(key)', 'resp := pay(']]],
  },
  'stores-in-a-goroutine': {
    of: 'claim-and-release.go',
    killedBy: 'saved-before-answered',
    bug: 'Leaves the last write to a goroutine, and answers without waiting for it.',
    edits: [['_ = settle(', 'go settle(']],
  },
  'duration-without-a-unit': {
    of: 'claim-and-release.go',
    killedBy: 'one-create-at-a-time',
    bug: 'Means 120 seconds, but a Duration counts nanoseconds.',
    edits: [['2 * time.Minute', '120']],
  },
  'ttl-in-microseconds': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'keys-live-24-hours',
    bug: 'Writes out a day as a number, which is a thousand times too small for a Duration.',
    edits: [['payments.KeyTTL', '24*60*60*1e6']],
  },
  'zero-created-at': {
    of: 'renews-a-lease.go',
    killedBy: 'calls-as-agreed',
    bug: 'The completed record leaves CreatedAt at its zero value.',
    edits: [['CreatedAt:   l.token,', '']],
  },
  'update-drops-the-hash': {
    of: 'renews-a-lease.go',
    killedBy: 'same-body-is-the-same-request',
    bug: 'Lists only the fields that change, although the store replaces the whole record.',
    edits: [[['RequestHash: l.hash,', 'Status:      payments.Completed,'], 'Status:      payments.Completed,']],
  },
  'unexported-json-field': {
    of: 'claim-and-release.go',
    killedBy: 'answer-names-a-charge',
    bug: 'The body’s id is unexported, so encoding/json leaves it out.',
    edits: [['Body: paid}', 'Body: struct{ id string }{paid.ID}}']],
  },
  'hash-of-unexported-fields': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'other-body-refused',
    bug: 'Hashes a struct whose fields are unexported, so every body has the hash of {}.',
    edits: [
      ['var errOtherBody', ['type order struct{ payment payments.Payment }', '', 'var errOtherBody']],
      ['env.Hash(req.Body)', 'env.Hash(order{req.Body})'],
    ],
  },
  'header-map-by-its-usual-name': {
    of: 'claim-and-release.go',
    killedBy: 'missing-key-refused',
    bug: 'Indexes the map with the name that net/http would use, and gets the zero value.',
    edits: [['req.Header.Get("Idempotency-Key")', 'req.Header["Idempotency-Key"]']],
  },
  'wraps-with-percent-v': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'declined-is-final',
    bug: 'Formats the error with %v, so errors.Is no longer finds the decline.',
    edits: [['charging the card: %w', 'charging the card: %v']],
  },
  'nil-response-of-a-claim': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'never-rejects',
    bug: 'Follows the Response pointer of a record that is still in progress.',
    edits: [['case record.Status == payments.Completed:', 'case found:']],
  },
  'value-receiver': {
    of: 'renews-a-lease.go',
    killedBy: 'no-claim-left-behind',
    bug: 'renew has a value receiver, so the new token is written to a copy.',
    edits: [['func (l *lease) renew(', 'func (l lease) renew(']],
  },
  'break-leaves-only-the-select': {
    of: 'waits-on-a-ticker.go',
    killedBy: 'every-request-answered',
    bug: 'The break leaves the select, not the loop, so the wait never ends.',
    edits: [['return failure(fmt.Errorf("awaiting the answer: %w", ctx.Err()))', 'break']],
  },
  'thirty-lines-of-go': {
    of: 'claim-and-release.go',
    killedBy: 'handler-under-30-lines',
    bug: 'Semicolons hide that gofmt prints thirty lines.',
    edits: [['resp := charge(', 'a := 1; b := a; c := b; d := c; e := d; _ = e; resp := charge(']],
  },
  'row-with-a-zero-value': {
    of: 'claim-and-release.go',
    killedBy: 'failure-modes-hold',
    bug: 'A row leaves out Response, which then means NoResponse.',
    edits: [['Response:      504,', '']],
  },
  'table-forgets-the-nil-response': {
    of: 'renews-a-lease.go',
    killedBy: 'schema-is-a-valid-table',
    bug: 'Every column is NOT NULL, although a claim’s Response is nil.',
    edits: [['response     jsonb,', 'response     jsonb NOT NULL,']],
  },
  'sleeps-instead-of-joining': {
    of: 'claim-and-release.go',
    killedBy: 'saved-before-answered',
    bug: 'Leaves the last write to a goroutine, and trusts that it is done after 100 ms.',
    edits: [
      [
        '_ = settle(env.Store, key, mine, resp)',
        ['go settle(env.Store, key, mine, resp)', 'time.Sleep(100 * time.Millisecond)'],
      ],
    ],
  },
});
