import { expect, test } from 'vitest';
import { parserIsSound, tableProblem } from './table.ts';

const columns = {
  key: 'idempotency_key text PRIMARY KEY',
  hash: 'request_hash char(64) NOT NULL',
  status: 'status text NOT NULL',
  response: 'response jsonb',
  created: 'created_at timestamptz NOT NULL DEFAULT now()',
};
const table = (changes: Partial<Record<keyof typeof columns, string>> = {}, more = '') =>
  `CREATE TABLE keys (${Object.values({ ...columns, ...changes })
    .filter(Boolean)
    .join(', ')}${more});`;

test('a table with the five columns is accepted', async () => {
  expect(await tableProblem(table())).toBeNull();
});

test('a table may make its keys unique in any way that PostgreSQL offers', async () => {
  const key = 'key varchar(255) NOT NULL';
  expect(await tableProblem(table({ key }, ', CONSTRAINT one PRIMARY KEY (key)'))).toBeNull();
  expect(await tableProblem(table({ key }, ', UNIQUE (key)'))).toBeNull();
  expect(await tableProblem(`${table({ key })} CREATE UNIQUE INDEX ON keys (key);`)).toBeNull();
  expect(await tableProblem(`${table({ key })} ALTER TABLE keys ADD PRIMARY KEY (key);`)).toBeNull();
  expect(await tableProblem(table({ key: 'id bigserial PRIMARY KEY, key uuid UNIQUE' }))).toBeNull();
});

const plainKey = { key: 'key text NOT NULL' };

test.each([
  ['a key that is not unique', table(plainKey), 'The column key of the table keys is not unique'],
  [
    'a unique hash beside such a key',
    table(plainKey, ', UNIQUE (request_hash)'),
    'key of the table keys is not unique',
  ],
  ['a key in a unique pair', table(plainKey, ', UNIQUE (key, request_hash)'), 'only together with request_hash'],
  [
    'a key with a partial index',
    `${table(plainKey)} CREATE UNIQUE INDEX ON keys (key) WHERE status = 'x';`,
    'has only a partial index',
  ],
  ['a numeric key', table({ key: 'key integer PRIMARY KEY' }), 'Give it the type text'],
  ['a table without a key', table({ key: '' }), 'has no text column that is the primary key'],
  ['a creation time that is a date', table({ created: 'created_at date' }), 'created_at of the table keys has a type'],
  ['a status under another name', table({ status: 'stage text' }), 'It goes by names, so call one status'],
])('the verdict names what is wrong with %s', async (_, schema, words) => {
  expect(await tableProblem(schema)).toContain(words);
});

test.each([
  ['id uuid PRIMARY KEY', 'key'],
  ['id uuid PRIMARY KEY DEFAULT gen_random_uuid()', 'idempotency_key'],
  ['id bigserial PRIMARY KEY', 'request_key'],
])('%s does not excuse a column %s that may repeat', async (id, key) => {
  const schema = `${table({ key: `${id}, ${key} text NOT NULL` })} CREATE INDEX ON keys (${key});`;
  expect(await tableProblem(schema)).toContain(`The column ${key} of the table keys is not unique`);
});

test.each([
  'id uuid PRIMARY KEY',
  'id uuid PRIMARY KEY, downstream_key text',
  'id text PRIMARY KEY, idempotency_key text',
  'key_hash bytea PRIMARY KEY, key text',
])('the primary key in “%s” may hold the key', async (key) => {
  expect(await tableProblem(table({ key }))).toBeNull();
});

test('a table that refuses two keys with one body is rejected', async () => {
  const refuses = async (schema: string) => expect(await tableProblem(schema), schema).toContain('only once');
  await refuses(table({ hash: 'request_hash char(64) NOT NULL UNIQUE' }));
  await refuses(table({}, ', UNIQUE (request_hash)'));
  await refuses(table({}, ', UNIQUE (request_hash, status)'));
  await refuses(table({}, ', customer_id uuid NOT NULL, UNIQUE (customer_id, request_hash)'));
  await refuses(table({}, ', amount int, currency text, card_token text, UNIQUE (amount, currency, card_token)'));
  await refuses(table({}, ', EXCLUDE USING gist (request_hash WITH =)'));
  await refuses(`${table()} CREATE UNIQUE INDEX ON keys (request_hash);`);
  await refuses(`${table()} CREATE UNIQUE INDEX ON keys (lower(request_hash)) WHERE status = 'in_progress';`);
  await refuses(`${table()} ALTER TABLE keys ADD CONSTRAINT once UNIQUE (request_hash);`);
  await refuses(table({ response: 'response jsonb UNIQUE' }));
  await refuses(table({ hash: 'idempotency_fingerprint text UNIQUE' }));
  await refuses(table({ key: 'key_hash bytea PRIMARY KEY', hash: 'body_hash bytea UNIQUE' }));
  await refuses(table({ key: 'key text UNIQUE', hash: 'request_hash text PRIMARY KEY' }));
});

test('a unique constraint is fine if it never blocks a second key', async () => {
  expect(await tableProblem(table({}, ', UNIQUE (idempotency_key, request_hash)'))).toBeNull();
  expect(await tableProblem(table({}, ', charge_id text UNIQUE'))).toBeNull();
  expect(
    await tableProblem(table({ key: 'id uuid PRIMARY KEY DEFAULT gen_random_uuid(), key text UNIQUE' })),
  ).toBeNull();
  expect(await tableProblem(table({ key: 'key_hash bytea PRIMARY KEY', hash: 'body_hash bytea' }))).toBeNull();
  expect(await tableProblem(table({}, ', id bigserial, UNIQUE (id, status)'))).toBeNull();
  expect(await tableProblem(`${table()} CREATE INDEX ON keys (request_hash);`)).toBeNull();
});

test('a table may spread responses over columns, give statuses a type and store times as numbers', async () => {
  const changes = {
    status: 'state progress',
    response: 'response_code int, response_body json',
    created: 'created_ms bigint',
  };
  expect(await tableProblem(`CREATE TYPE progress AS ENUM ('in_progress', 'completed'); ${table(changes)}`)).toBeNull();
});

const claim = { key: '8e03978e-40d5-43e8-bc93-6894a57f9324', hash: 'f'.repeat(64), hasResponse: false };
const withStatus = (type: string) => table({ status: `status ${type}` });

test.each([
  [
    table({ key: 'key varchar(20) PRIMARY KEY' }),
    'a UUID as the key (36 characters): the column key has room for only 20',
  ],
  [table({ hash: 'request_hash char(32)' }), '(64 characters): the column request_hash has room for only 32'],
  [table({ hash: 'request_hash char' }), 'has room for only 1'],
  [table({ hash: 'request_hash uuid' }), 'has the type uuid'],
  [table({ hash: 'request_hash bigint' }), 'has the type int8'],
  [table({ hash: 'request_hash text CHECK (length(request_hash) = 40)' }), 'a CHECK on the column request_hash'],
  [table({ key: 'key_hash char(64) PRIMARY KEY', hash: 'body_hash varchar(40)' }), 'body_hash has room for only 40'],
  [`CREATE DOMAIN md5 AS char(32); ${table({ hash: 'request_hash md5' })}`, 'has room for only 32'],
  [withStatus('varchar(10)'), "the status 'in_progress' (11 characters): the column status has room for only 10"],
  [withStatus("text CHECK (status IN ('pending', 'completed'))"), "the status 'in_progress'"],
  [withStatus("text CHECK (status = 'in_progress' OR status = 'done')"), "the status 'completed'"],
  [withStatus("text CHECK (status = ANY (ARRAY['new'::text, 'completed'])), status_code int"), "'in_progress'"],
  [`${table()} ALTER TABLE keys ADD CHECK (status NOT IN ('in_progress', 'x'));`, "the status 'in_progress'"],
  [`CREATE TYPE phase AS ENUM ('started', 'completed'); ${withStatus('phase')}`, 'has no such value'],
  [`CREATE DOMAIN phase AS text CHECK (VALUE <> 'completed'); ${withStatus('phase')}`, "the status 'completed'"],
  [table({ response: 'response jsonb NOT NULL' }), 'a new claim, which has no response yet: the column response is'],
  [table({ response: 'response_code int NOT NULL, response_body jsonb' }), 'response_code is NOT NULL'],
  [table({ response: 'status_code int NOT NULL, body jsonb' }), 'status_code is NOT NULL'],
  [`${table()} ALTER TABLE keys ALTER response SET NOT NULL;`, 'response is NOT NULL'],
  [table({}, ", CHECK (status = 'completed' OR response IS NOT NULL)"), 'a CHECK refuses that row'],
  [table({ hash: "request_hash text CHECK (request_hash ~ '^[0-9a-f]{32}$')" }), 'a CHECK on the column request_hash'],
  [table({ hash: "request_hash text CHECK (request_hash ~* '^[[:xdigit:]]{1,40}$')" }), 'a CHECK on the column'],
  [table({}, ', completed_at timestamptz NOT NULL'), 'no outcome yet: the column completed_at is NOT NULL'],
  ...['charge_id text', '"stripeChargeId" text', 'psp_payment_id text', 'error_code text', 'paid_at bigint'].map(
    (column) => [table({}, `, ${column} NOT NULL`), 'a new claim, whose charge has no outcome yet'],
  ),
  [table({}, ', charge_id text NOT NULL DEFAULT NULL'), 'charge_id is NOT NULL'],
  [table({}, ', charge_id text CHECK (charge_id IS NOT NULL)'), 'a CHECK requires the column charge_id'],
  [`${table()} ALTER TABLE keys ADD COLUMN charge_id text NOT NULL;`, 'charge_id is NOT NULL'],
  [`CREATE DOMAIN answer AS jsonb NOT NULL; ${table({ response: 'response answer' })}`, 'response is NOT NULL'],
  [table({}, ', http_status int NOT NULL'), 'no response yet: the column http_status is NOT NULL'],
  [table({ status: 'completed boolean, status_code int NOT NULL' }), 'status_code is NOT NULL'],
  [table({ hash: 'request_hash varchar(32), card_fingerprint text' }), 'request_hash has room for only 32'],
  ...['charge_status text', 'completed_at timestamptz', 'status_code int'].map((column) => [
    withStatus(`varchar(10) NOT NULL, ${column}`),
    'the column status has room for only 10',
  ]),
  [withStatus("text NOT NULL CHECK (status IN ('pending', 'done')), completed_at bigint"), "the status 'in_progress'"],
  [table({ status: 'status_code char(3)' }), 'status_code has room for only 3'],
  [
    `CREATE TYPE phase AS ENUM ('in_progress', 'completed'); ${withStatus('phase')} ALTER TYPE phase RENAME VALUE 'completed' TO 'done';`,
    "the status 'completed'",
  ],
  [table({ hash: 'request_hash numeric' }), 'has the type numeric'],
  [table({ key: 'key text PRIMARY KEY CHECK (length(key) <= 32)' }), 'a CHECK on the column key refuses it'],
  [withStatus("text CHECK (status IN ('PENDING', 'COMPLETED'))"), "the status 'in_progress'"],
  [
    withStatus(
      "text CHECK (status IN ('IN_PROGRESS', 'COMPLETED')), CHECK (status = 'COMPLETED' OR response IS NOT NULL)",
    ),
    'a CHECK refuses that row',
  ],
])('table %# is rejected because it cannot hold what the handler writes', async (schema, why) => {
  expect(await tableProblem(schema, claim)).toContain(why);
});

test.each([
  table({ key: 'key uuid PRIMARY KEY' }),
  table({ key: 'key varchar(36) PRIMARY KEY' }),
  table({ hash: 'request_hash bytea CHECK (length(request_hash) = 32)' }),
  table({
    hash: "request_hash text CHECK (request_hash ~ '^[0-9a-f]{64}$' AND length(request_hash) BETWEEN 1 AND 64)",
  }),
  `CREATE DOMAIN sha256 AS char(64); ${table({ hash: 'request_hash sha256' })}`,
  table({ status: 'completed boolean NOT NULL' }),
  ...['phase smallint NOT NULL', 'completed_at timestamptz'].flatMap((progress) =>
    [
      "charge_status text CHECK (charge_status IN ('paid', 'declined'))",
      "status text CHECK (status IN ('completed', 'failed'))",
      "state text NOT NULL CHECK (state IN ('live', 'expired'))",
      'status_code char(3)',
      'status varchar(8)',
    ].map((other) => table({ status: `${progress}, ${other}` })),
  ),
  withStatus('varchar(10) NOT NULL, payment_status text NOT NULL'),
  withStatus("varchar(10) NOT NULL, payment_status text CHECK (payment_status IN ('in_progress', 'completed'))"),
  table({}, ', card_fingerprint char(16)'),
  table({}, ', processor_reference text NOT NULL, charge_ref text NOT NULL, provider_id int NOT NULL'),
  `CREATE TYPE phase AS ENUM ('in_progress'); ALTER TYPE phase ADD VALUE 'completed'; ${withStatus('phase')}`,
  `CREATE TYPE phase AS ENUM ('new', 'completed'); ${withStatus('phase')} ALTER TYPE phase RENAME VALUE 'new' TO 'in_progress';`,
  `CREATE DOMAIN phase AS text CHECK (VALUE = 'new'); ${withStatus('phase')} ALTER DOMAIN phase DROP CONSTRAINT phase_check;`,
  `${withStatus('varchar(10)')} ALTER TABLE keys ALTER status TYPE text;`,
  `${withStatus("text CHECK (status = 'new')")} ALTER TABLE keys DROP CONSTRAINT keys_status_check;`,
  `${table({}, ', charge_id text NOT NULL, UNIQUE (charge_id)')} ALTER TABLE keys DROP COLUMN charge_id;`,
  withStatus('smallint NOT NULL CHECK (status IN (0, 1))'),
  withStatus("varchar(11) CHECK (status IN ('in_progress', 'completed', 'failed'))"),
  withStatus("text CHECK (status IN ('IN_PROGRESS', 'COMPLETED'))"),
  withStatus("varchar(10) CHECK (status IN ('InProgress', 'Completed'))"),
  withStatus("text CHECK (status = 'IN PROGRESS' OR response IS NOT NULL)"),
  `CREATE TYPE phase AS ENUM ('in-progress', 'completed'); ${withStatus('phase')}`,
  `CREATE DOMAIN phase AS text CHECK (VALUE IN ('inProgress', 'completed')); ${withStatus('phase')}`,
  table({ response: "response jsonb NOT NULL DEFAULT '{}'" }),
  table({}, ', request_body jsonb NOT NULL'),
  table({ key: 'key_hash text PRIMARY KEY CHECK (length(key_hash) = 64)' }),
  table({ created: 'completed_at timestamptz NOT NULL' }),
  table({}, ', amount int NOT NULL, user_id bigint NOT NULL, charge_key text NOT NULL, updated_at timestamp NOT NULL'),
  table({}, ", charge_id text, CHECK (status = 'in_progress' OR charge_id IS NOT NULL)"),
  `${table({ response: '' })} ALTER TABLE keys ADD response jsonb, ADD COLUMN IF NOT EXISTS status text;`,
  table({}, ', response_ttl_seconds int NOT NULL'),
  ...['^[0-9a-f]{32,}$', '^[0-9a-f]{32,64}$', '^[0-9a-f]{32}', '^([0-9a-f]{32})+$', '^.{32}$|^.{64}$'].map((pattern) =>
    table({ hash: `request_hash text CHECK (request_hash ~ '${pattern}')` }),
  ),
  table({}, ', completed_at timestamptz, expires_at timestamptz NOT NULL'),
  table({}, ", completed_at timestamptz NOT NULL DEFAULT 'infinity'"),
  `CREATE DOMAIN moment AS timestamptz DEFAULT 'infinity'; ${table({}, ', completed_at moment NOT NULL')}`,
  table({}, ", CHECK ((status = 'completed') = (response IS NOT NULL))"),
  table({}, ", CHECK (status <> 'completed' OR response IS NOT NULL)"),
  table({}, `, CHECK (${'NOT '.repeat(1_001)}status = 'in_progress')`),
])('table %# is accepted because it can hold what the handler writes', async (schema) => {
  expect(await tableProblem(schema, claim)).toBeNull();
});

test('a narrow table suits a handler that writes narrow records', async () => {
  const narrow = table({ key: 'key char(32) PRIMARY KEY', hash: 'digest uuid', response: 'response json NOT NULL' });
  expect(await tableProblem(narrow, { key: 'a'.repeat(32), hash: 'f'.repeat(32), hasResponse: true })).toBeNull();
});

test.each([
  ['hash', 'the body’s hash'],
  ['status', 'the status'],
  ['response', 'the response'],
  ['created', 'the creation time'],
] as const)('a table without its %s column is rejected', async (column, name) => {
  expect(await tableProblem(table({ [column]: '' }))).toContain(name);
});

test('an invalid or empty schema is rejected with the reason', async () => {
  expect(await tableProblem('CREATE TABLE keys (key text')).toBe(
    'PostgreSQL cannot parse the schema: syntax error at end of input, at character 28.',
  );
  expect(await tableProblem(table({ hash: 'request_hash STRING' }))).toContain('the type string');
  expect(await tableProblem(table({ hash: 'request_hash text, status text' }))).toContain('the column status twice');
  expect(await tableProblem(table({}, ', UNIQUE (token)'))).toContain('no column token');
  expect(await tableProblem('SELECT 1')).toContain('no CREATE TABLE');
  expect(await tableProblem(' ')).toContain('empty');
});

test('the SQL parser still works after forty texts that are nested too deeply @slow', async () => {
  for (let count = 0; count < 40; count++)
    expect(await tableProblem(`SELECT 1${'+1'.repeat(9_900)}`)).toContain('cannot parse');
  expect(parserIsSound()).toBe(true);
  expect(await tableProblem(table())).toBeNull();
});

test('the parser counts as unsound after a failure that PostgreSQL does not report', async () => {
  expect(parserIsSound()).toBe(true);
  // The library itself refuses a NUL. The mark lasts, so no earlier test may contain one.
  expect(await tableProblem('\u0000')).toContain('cannot parse');
  expect(parserIsSound()).toBe(false);
});

test('hostile SQL is rejected, and a valid table is still accepted afterwards', async () => {
  for (const text of ['(', "'", '\u0000', '$$', '/*', `SELECT ${'('.repeat(9_000)}1`, '\ud800', 'x'.repeat(20_000)])
    expect(await tableProblem(text)).not.toBeNull();
  expect(await tableProblem(table())).toBeNull();
});
