/** Checks with PostgreSQL's own grammar that a text is DDL for a table of idempotency keys. Nothing is executed. */
import { parse, SqlError } from 'libpg-query';
import { type Claim, misfitOf } from './claim.ts';
import { type Column, readTables, type Statement, type Table, typesMadeBy } from './read-tables.ts';

let sound = true;

/**
 * False once the parser has failed with anything but an error of PostgreSQL's own, such as bad syntax or deep nesting.
 * It is C compiled to WebAssembly, so a trap leaves its memory as it was at that moment, and later texts may fail too.
 */
export const parserIsSound = (): boolean => sound;

/** Describes the schema's problem in a sentence or two. Null if there is none. `claim` is what it must hold. */
export async function tableProblem(schema: string, claim: Claim | null = null): Promise<string | null> {
  if (schema.trim() === '') return 'The schema is empty. It must contain the table’s DDL.';
  let statements: Statement[];
  try {
    const parsed = (await parse(schema)) as { stmts?: { stmt?: Statement }[] };
    statements = (parsed.stmts ?? []).flatMap(({ stmt }) => (stmt ? [stmt] : []));
  } catch (error) {
    sound &&= error instanceof SqlError;
    return `PostgreSQL cannot parse the schema: ${reason(error)}.`;
  }
  const tables = readTables(statements);
  if (tables.length === 0) return 'The schema has no CREATE TABLE statement.';
  const madeTypes = new Set(statements.flatMap(typesMadeBy));
  const problems = tables.map((table) => problemOf(table, madeTypes, claim));
  return problems.some((problem) => problem === null) ? null : problems[0]!;
}

function reason(error: unknown): string {
  const { message, sqlDetails } = error as { message?: string; sqlDetails?: { cursorPosition?: number } };
  const position = sqlDetails?.cursorPosition;
  return `${String(message).slice(0, 200)}${typeof position === 'number' ? `, at character ${position + 1}` : ''}`;
}

const textTypes = ['text', 'varchar', 'bpchar', 'citext', 'uuid', 'bytea', 'name'];
const timeTypes = ['timestamptz', 'timestamp', 'int8', 'numeric', 'float8'];
const otherTypes = {
  documents: ['json', 'jsonb', 'xml', 'hstore'],
  numbers: ['int2', 'int4', 'smallint', 'integer', 'bigint', 'float4', 'money'],
  serials: ['serial', 'bigserial', 'smallserial', 'serial4', 'serial8'],
  bits: ['bool', 'boolean', 'bit', 'varbit'],
  calendar: ['date', 'time', 'timetz', 'interval'],
  special: ['xid', 'xid8', 'oid', 'inet', 'char'],
};

/**
 * A column that the table needs. Its name matches `name` but not `not`, and its type is one of `types`, if those are
 * given.
 */
interface Part {
  what: string;
  /** A name that the judge recognises, to suggest. */
  example: string;
  name: RegExp;
  not?: RegExp;
  types?: readonly string[];
}

/** The columns that a table of idempotency keys needs besides the key. */
const parts = {
  hash: { what: 'the body’s hash', example: 'request_hash', name: /hash|fingerprint|digest|checksum|sha/i },
  response: {
    what: 'the response',
    example: 'response',
    name: /response|reply|answer|result|body/i,
    not: /hash|fingerprint|digest|checksum/i,
  },
  status: {
    what: 'the status',
    example: 'status',
    name: /status|state|phase|progress|complete|finished|done/i,
    not: /response|reply|answer|http/i,
  },
  time: {
    what: 'the creation time',
    example: 'created_at',
    name: /creat|claim|insert|start|time|since|at$/i,
    types: timeTypes,
  },
} satisfies Record<string, Part>;

const serves = (column: Column, { name, not, types }: Part): boolean =>
  name.test(column.name) && !not?.test(column.name) && (types?.includes(column.type) ?? true);

/** Columns whose values two payments may share: those derived from the body, the status or the time. */
const sharedNames =
  /hash|fingerprint|digest|checksum|sha|status|state|phase|progress|amount|currency|card|body|response|reply|answer|result|creat|claim|time|at$/i;
/** Columns whose values differ for each payment. */
const ownNames = /key|charge|payment|transaction/i;
/** Columns that hold the body's hash, unless their name says that they hash the key. */
const bodyHashNames = /(?:hash|fingerprint|digest|checksum|sha)/i;
/** Names that mark a column as the key, even if it is hashed. */
const keyNames = /key|^idem(?!.*(?:fingerprint|body|request))/i;

/**
 * The columns whose uniqueness would keep two payments with equal bodies from both being stored, or null if there are
 * none.
 */
function colliding({ columns, exclusive }: Table, keys: readonly string[]): string[] | null {
  const differsPerPayment = ({ name, generated }: Column) =>
    generated || keys.includes(name) || (ownNames.test(name) && !bodyHashNames.test(name));
  const own = new Set(columns.filter(differsPerPayment).map(({ name }) => name));
  const collides = (together: string[]) =>
    together.some((name) => sharedNames.test(name)) && !together.some((name) => own.has(name));
  return exclusive.find(collides) ?? null;
}

/** The key's column, if it may repeat and only a row id is unique. That id has a key's type, but guards nothing. */
function keyBesideRowId({ columns, exclusive }: Table, unique: readonly Column[]): Column | undefined {
  const isRowId = ({ name, type }: Column) => /^id$/i.test(name) && type === 'uuid';
  if (!unique.every(isRowId)) return undefined;
  const named = columns.filter(({ name }) => /^(?:idempotency|idem|request)?_?key$/i.test(name));
  return named.some(({ name }) => exclusive.flat().includes(name)) ? undefined : named[0];
}

function problemOf(table: Table, madeTypes: ReadonlySet<string>, claim: Claim | null): string | null {
  const { name, columns, unique, referredTo } = table;
  const names = columns.map((column) => column.name);
  const twice = names.find((column, index) => names.indexOf(column) !== index);
  if (twice !== undefined) return `The table ${name} defines the column ${twice} twice.`;
  const missing = referredTo.find((column) => !names.includes(column));
  if (missing !== undefined) return `The table ${name} has no column ${missing}, but a key or an index refers to it.`;
  const known = new Set([...textTypes, ...timeTypes, ...Object.values(otherTypes).flat(), ...madeTypes]);
  const strange = columns.find(({ type }) => !known.has(type));
  if (strange)
    return `The column ${strange.name} of the table ${name} has the type ${strange.type}, which is not a PostgreSQL type.`;

  const isTextual = (type: string) => textTypes.includes(type) || madeTypes.has(type);
  const firstLacking = (key: Column) =>
    Object.values(parts).find((part) => !columns.some((column) => column !== key && serves(column, part)));
  const keys = columns.filter(
    (column) =>
      isTextual(column.type) && unique.some((together) => together.length === 1 && together[0] === column.name),
  );
  const repeatable = keyBesideRowId(table, keys);
  if (repeatable) return keyProblem(table, repeatable, isTextual);
  const lacking = keys.map(firstLacking);
  const complete = keys.filter((_, index) => lacking[index] === undefined).map((column) => column.name);
  if (complete.length > 0) {
    // If both the key and the body are hashed, either column has the right type for the key, so the name decides.
    const named = complete.filter((column) => !bodyHashNames.test(column) || keyNames.test(column));
    const chosen = named.length > 0 ? named : complete.slice(0, 1);
    const together = colliding(table, chosen);
    const key = keys.filter((column) => chosen.includes(column.name));
    const serving = (part: Part) => columns.filter((column) => !key.includes(column) && serves(column, part));
    const hash = serving(parts.hash);
    const status = serving(parts.status);
    const response = serving(parts.response);
    if (together === null) return misfitOf(table, { key, hash, status, response, time: serving(parts.time) }, claim);
    return `The table ${name} allows each ${together.join(' with ')} only once, regardless of the key. If two customers pay the same amount at the same time, the second is refused. Only the key should be unique on its own.`;
  }
  // Another unique column, such as the body's hash, may have been taken for the key. Its own part then seems to lack.
  const meant = columns.filter((column) => keyNames.test(column.name));
  const key = meant.length > 0 ? meant.find((column) => keys.includes(column)) : keys[0];
  if (key) return partProblem(table, key, firstLacking(key)!);
  return keyProblem(table, meant.find(({ type }) => isTextual(type)) ?? meant[0], isTextual);
}

/** Says why no column serves as the key. `meant` is the one whose name suggests it. */
function keyProblem(table: Table, meant: Column | undefined, isTextual: (type: string) => boolean): string {
  if (!meant)
    return `The table ${table.name} has no text column that is the primary key or unique on its own. The key needs one.`;
  const column = `The column ${meant.name} of the table ${table.name}`;
  if (!isTextual(meant.type)) return `${column} cannot hold a key, which is any text. Give it the type text.`;
  const advice = 'Make it the primary key, or UNIQUE on its own.';
  const group = table.unique.find((together) => together.includes(meant.name));
  if (group) {
    const others = group.filter((name) => name !== meant.name).join(' and ');
    return `${column} is unique only together with ${others}, so two requests could both claim one key. ${advice}`;
  }
  if (table.exclusive.some((together) => together.includes(meant.name)))
    return `${column} has only a partial index, an index on an expression or an exclusion constraint. ${advice}`;
  return `${column} is not unique, so two requests could both claim one key. ${advice}`;
}

/** Says whether the part's column has the wrong type, or no column has a name that fits. */
function partProblem({ name, columns }: Table, key: Column, part: Part): string {
  const isFree = (column: Column) => column !== key && !Object.values(parts).some((other) => serves(column, other));
  const mistyped = columns.find((column) => isFree(column) && serves(column, { ...part, types: undefined }));
  return mistyped
    ? `The column ${mistyped.name} of the table ${name} has a type that cannot hold ${part.what}. Use timestamptz or bigint.`
    : `The judge finds no column for ${part.what} in the table ${name}. It goes by names, so call one ${part.example}.`;
}
