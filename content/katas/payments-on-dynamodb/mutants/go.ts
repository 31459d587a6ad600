/** Mutants that are typical of Go: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'conditional-put.go';

export default mutants({
  'time-as-expiry': {
    of,
    killedBy: 'every-item-expires',
    bug: 'Stores a time.Time as the expiry, which arrives as text.',
    edits: [['now.Add(life).Unix()', 'now.Add(life)']],
  },
  'asserts-an-int': {
    of,
    killedBy: 'never-rejects',
    bug: 'Asserts that the stored status is an int, although numbers come back as float64.',
    edits: [['int(item.Int("status"))', 'item["status"].(int)']],
  },
  'is-instead-of-as': {
    of,
    killedBy: 'replay-repeats-the-answer',
    bug: 'Tests for the failed condition with errors.Is, which compares pointers, so it looks like an outage.',
    edits: [
      ['var failed *dynamodb.ConditionalCheckFailedException', 'failed := &dynamodb.ConditionalCheckFailedException{}'],
      ['errors.As(err, &failed)', 'errors.Is(err, failed)'],
    ],
  },
});
