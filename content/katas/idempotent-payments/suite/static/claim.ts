/** Checks that a table can hold what the handler writes: its key, its hash, both statuses and a new claim. */
import { refuses, type Row } from './conditions.ts';
import type { Column, Table } from './read-tables.ts';
import { textsIn } from './tree.ts';

/** The first record that the handler inserted, under a key that was a UUID. */
export interface Claim {
  key: string;
  hash: string;
  hasResponse: boolean;
}

/** Reads the suite's evidence. Null if the handler inserted nothing. */
export const claimIn = ({ claimKey, claimHash, claimResponse }: Readonly<Record<string, string>>): Claim | null =>
  claimKey === undefined || claimHash === undefined
    ? null
    : { key: claimKey, hash: claimHash, hasResponse: claimResponse !== 'null' };

/** The columns that might serve each purpose. Only names suggest that, so one that fits is enough. */
export type Candidates = Record<'key' | 'hash' | 'status' | 'response' | 'time', readonly Column[]>;

const uuidLength = 36;
const statuses = ['in_progress', 'completed'];
const characterTypes = ['text', 'varchar', 'bpchar', 'name'];
const narrowTypes = ['int2', 'int4', 'int8', 'float4', 'float8', 'numeric', 'bool'];

/** Describes the first thing that the table cannot hold. Null if it can hold everything. */
export function misfitOf(table: Table, candidates: Candidates, claim: Claim | null): string | null {
  const why =
    (claim && keyMisfit(table, candidates.key, claim.key)) ??
    (claim && ofEvery(bodyHashes(candidates.hash), (column) => hashMisfit(table, column, claim.hash))) ??
    statusMisfit(table, candidates.status) ??
    (claim && !claim.hasResponse ? responseMisfit(table, candidates) : null) ??
    outcomeMisfit(table, candidates);
  return why && `The table ${table.name} cannot hold ${why}.`;
}

/** The first column's misfit, if every column has one. */
function ofEvery(columns: readonly Column[], misfit: (column: Column) => string | null): string | null {
  const misfits = columns.map(misfit);
  return misfits.includes(null) ? null : (misfits[0] ?? null);
}

const isSpelt = ({ type, labels }: Column): boolean => characterTypes.includes(type) || labels !== null;

/** Why the column refuses this text, or null if it takes it. */
function refusal({ checks }: Table, column: Column, text: string): string | null {
  const { name, length, labels } = column;
  if (!isSpelt(column)) return null;
  if (length !== null && length < text.length) return `the column ${name} has room for only ${length}`;
  if (labels !== null && !labels.includes(text)) return `the type of the column ${name} has no such value`;
  const refused =
    checks.some((check) => refuses(check, new Map([[name, text]]))) ||
    column.domainChecks.some((check) => refuses(check, new Map([['value', text]])));
  return refused ? `a CHECK on the column ${name} refuses it` : null;
}

/** Room for a UUID is enough, even if the handler adds a prefix. A column for the key's hash may insist on its length. */
const keyMisfit = (table: Table, columns: readonly Column[], key: string): string | null =>
  ofEvery(columns, (column) => {
    const fits = [key, 'f'.repeat(64)].some((text) => refusal(table, column, text) === null);
    const why = fits ? null : refusal(table, column, key.slice(-uuidLength));
    return why && `a UUID as the key (${uuidLength} characters): ${why}`;
  });

/** Beside a column that is named for the body, the hash of a card, a customer or the key cannot be the one meant. */
const bodyHashes = (columns: readonly Column[]): readonly Column[] =>
  columns.some(({ name }) => /^(?:request|body|payload)+(?:hash|fingerprint|digest|checksum)$/.test(lettersOf(name)))
    ? columns.filter(({ name }) => !/^(?:card|customer|key)(?:token)?(?:hash|fingerprint)$/.test(lettersOf(name)))
    : columns;

function hashMisfit(table: Table, column: Column, hash: string): string | null {
  const { name, type } = column;
  const unsuited =
    type === 'uuid' ? hash.replaceAll('-', '').length !== 32 : narrowTypes.includes(type) && !/^-?\d+$/.test(hash);
  const why = unsuited ? `the column ${name} has the type ${type}` : refusal(table, column, hash);
  return why && `the hash that your handler writes (${hash.length} characters): ${why}`;
}

const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

/** The schema's own words for a request's progress, as far as the column takes them. */
const ownWords = (table: Table, column: Column): string[] =>
  [...new Set([...(column.labels ?? []), ...textsIn([table.checks, column.domainChecks])])].filter(
    (text) =>
      /progress|complete|pending|processing|start|new|running|flight|done/i.test(text) &&
      refusal(table, column, text) === null,
  );

/** The spellings of a status that the column takes: the contract's, and the schema's own, such as 'IN PROGRESS'. */
function spellingsOf(status: string, table: Table, column: Column): string[] {
  const texts = new Set([status, ...(column.labels ?? []), ...textsIn([table.checks, column.domainChecks])]);
  return [...texts].filter((text) => lettersOf(text) === lettersOf(status) && refusal(table, column, text) === null);
}

/** Whether the column is plainly the record's status: it is named so, and a claim has a value in it. */
function isPlainStatus(table: Table, column: Column): boolean {
  const isNamedSo = /^(?:request|record|key|idempotency)?(?:status|state|phase)$/.test(lettersOf(column.name));
  if (!isNamedSo || !isSpelt(column)) return false;
  const words = ownWords(table, column);
  if (!column.notNull) return words.some((word) => !/complete|done/i.test(word));
  return words.length > 0 || refusal(table, column, 'completed') === null;
}

/** Whether the column seems to hold a time, a response's code or a charge's outcome, and no word for a claim. */
function isAside(table: Table, column: Column): boolean {
  if (column.type.startsWith('timestamp')) return true;
  if (!/^(?:charge|payment|processor|provider|gateway)|(?:code|at)$/.test(lettersOf(column.name))) return false;
  const namesAClaim = ownWords(table, column).some((word) => lettersOf(word) === 'inprogress');
  return !isSpelt(column) || !(column.notNull || namesAClaim);
}

/** A flag, a number or a time can stand for the status, but a column of words must take the contract's words. */
function statusMisfit(table: Table, columns: readonly Column[]): string | null {
  if (columns.some(({ type }) => type === 'bool')) return null;
  const hasPlain = columns.some((column) => isPlainStatus(table, column));
  return ofEvery(hasPlain ? columns.filter((column) => !isAside(table, column)) : columns, (column) => {
    for (const status of statuses) {
      if (spellingsOf(status, table, column).length > 0) continue;
      return `the status '${status}' (${status.length} characters): ${refusal(table, column, status)!}`;
    }
    return null;
  });
}

/**
 * Names, without their separators, of what the processor returns, of a failure, and of the time when a request ended.
 * A "reference" is not among them, because it may be the one that the handler sends.
 */
const outcomeNames = [
  /(?:charge|receipt|(?:processor|provider|gateway|psp)(?:payment|transaction))id$/,
  /^(?:error|(?:error|failure|decline)(?:code|reason|message))$/,
  /^(?:completed|completion|finished|ended|charged|paid|settled|responded|answered|failed)(?:at|on|time)(?:ms)?$/,
];
const isOutcome = ({ name }: Column): boolean => outcomeNames.some((pattern) => pattern.test(lettersOf(name)));

/**
 * The columns that only a charge's outcome can fill. A claim can fill any other: with part of the request, its expiry or
 * a downstream key, for example.
 */
function outcomeMisfit({ columns, checks }: Table, { key, time }: Candidates): string | null {
  // If the table has no other time, then this one is its creation time, under any name.
  const creation = time.every(isOutcome) ? time[0] : undefined;
  for (const column of columns) {
    if (!isOutcome(column) || column.hasDefault || column.generated) continue;
    if (column === creation || key.includes(column)) continue;
    const what = `a new claim, whose charge has no outcome yet`;
    if (column.notNull) return `${what}: the column ${column.name} is NOT NULL`;
    if (checks.some((check) => refuses(check, new Map([[column.name, null]]))))
      return `${what}: a CHECK requires the column ${column.name}`;
  }
  return null;
}

/** Tells a part of the response from a setting that a claim may already have, such as `response_ttl_seconds`. */
const endsInAPart = /(?:response|reply|answer|result|code|status|headers|body|json|data|payload|text|content)$/i;

/** A column that is only called "body" may hold the request's body, unless the table has no other for the response. */
function responseMisfit(table: Table, { response, status }: Candidates): string | null {
  const named = response.filter(({ name }) => /response|reply|answer|result/i.test(name) && endsInAPart.test(name));
  const hasOwnStatus = status.some((column) => isSpelt(column) || column.type === 'bool');
  const codes = table.columns.filter(
    (column) =>
      /^http_?(?:status|code)/i.test(column.name) ||
      (hasOwnStatus && !isSpelt(column) && /status_?code/i.test(column.name)),
  );
  const columns = [...(named.length > 0 || response.length > 1 ? named : response), ...codes];
  const empty = columns.filter(({ hasDefault }) => !hasDefault);
  const what = 'a new claim, which has no response yet';
  const required = empty.find(({ notNull }) => notNull);
  if (required) return `${what}: the column ${required.name} is NOT NULL`;
  const [spelt, another] = status.filter(isSpelt);
  const nulls: Row = new Map(empty.map(({ name }) => [name, null]));
  const spellings = spelt && !another ? spellingsOf('in_progress', table, spelt) : [];
  const rows = spellings.length > 0 ? spellings.map((text): Row => new Map(nulls).set(spelt!.name, text)) : [nulls];
  const isRefused = (row: Row) => table.checks.some((check) => refuses(check, row));
  return rows.every(isRefused) ? `${what}: a CHECK refuses that row` : null;
}
