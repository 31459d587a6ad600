/** Mutants that are typical of Go: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'set-and-get.go';

export default mutants({
  'nil-is-a-failure': {
    of,
    killedBy: 'first-request-is-charged',
    bug: 'Takes redis.Nil for a failure, although it says that the claim has won.',
    edits: [['if err != nil && !errors.Is(err, redis.Nil) {', 'if err != nil {']],
  },
  'ttl-in-nanoseconds': {
    of,
    killedBy: 'keys-live-24-hours',
    bug: 'Gives a number of milliseconds as a Duration, which counts nanoseconds.',
    edits: [['TTL: redis.KeyTTL', 'TTL: 86_400_000']],
  },
  'release-in-a-goroutine': {
    of,
    killedBy: 'saved-before-answered',
    bug: 'Releases the key in a goroutine, and answers without waiting for it.',
    edits: [['release()\n\t\treturn resp', 'go release()\n\t\treturn resp']],
  },
});
