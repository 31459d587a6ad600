/** Mutants with an invalid table or an overlong handler: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'schema-of-an-unknown-type': {
    of: 'state-machine.js',
    killedBy: 'schema-is-a-valid-table',
    bug: 'A column has a type of another database.',
    edits: [['request_hash TEXT NOT NULL,', 'request_hash STRING NOT NULL,']],
  },
  'schema-of-unique-bodies': {
    of: 'refuses-and-releases.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The body’s hash is unique, too: two customers who buy the same cannot both pay.',
    edits: [['request_hash    text NOT NULL,', 'request_hash    text NOT NULL UNIQUE,']],
  },
  'schema-with-a-unique-index-on-the-hash': {
    of: 'small-steps.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The index that is to find hashes quickly lets each in only once.',
    edits: [
      [
        'CREATE INDEX ON payments.idempotency_records (created_at);',
        'CREATE UNIQUE INDEX ON payments.idempotency_records (request_hash);',
      ],
    ],
  },
  'schema-with-a-typing-error': {
    of: 'refuses-and-releases.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The DDL is not SQL.',
    edits: [['request_hash    text NOT NULL,', 'request_hash    text NOT NUL,']],
  },
  'schema-without-a-time': {
    of: 'polls-and-races.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The creation time is kept as text.',
    edits: [['claimed_at timestamptz not null', 'claimed_at text not null']],
  },
  'schema-without-a-unique-key': {
    of: 'plain.js',
    killedBy: 'schema-is-a-valid-table',
    bug: 'Nothing keeps a key from being inserted twice.',
    edits: [['idem_key text UNIQUE NOT NULL', 'idem_key text NOT NULL']],
  },
  'schema-without-the-hash': {
    of: 'waits-with-sleep.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The table has no column for the body’s hash.',
    edits: [['fingerprint char(64) not null,', '']],
  },
  'thirty-lines': {
    of: 'refuses-and-releases.ts',
    killedBy: 'handler-under-30-lines',
    bug: 'The function is thirty lines long.',
    edits: [
      [
        'const { store, charges, hash, now } = environment;',
        [
          'const store = environment.store;',
          'const charges = environment.charges;',
          'const hash = environment.hash;',
          'const now = environment.now;',
        ],
      ],
    ],
  },
  'schema-with-a-short-hash': {
    of: 'waits-with-sleep.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The hash has 64 characters, and its column has room for 32.',
    edits: [['char(64)', 'char(32)']],
  },
  'schema-that-requires-a-response': {
    of: 'key-trimmed.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The table refuses a claim, which has no response yet.',
    edits: [['response jsonb,', 'response jsonb NOT NULL,']],
  },
  'schema-that-requires-a-charge': {
    of: 'key-trimmed.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The table refuses a claim, which has no charge yet.',
    edits: [['response jsonb,', 'response jsonb, charge_id text NOT NULL,']],
  },
  'schema-with-other-statuses': {
    of: 'refuses-and-releases.ts',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The table’s CHECK refuses the status of a claim.',
    edits: [["IN ('in_progress',", "IN ('pending',"]],
  },
});
