/** Whether a text is PostgreSQL DDL that makes a table for idempotency keys, by PostgreSQL's own grammar. Nothing is executed. */
import { parse, SqlError } from 'libpg-query';

let sound = true;

/**
 * False once the parser has failed in another way than by its grammar. It is C in WebAssembly: where it runs out of stack, or traps, its
 * memory stays as it was at that moment. After some thirty such texts nothing could be parsed any more.
 */
export const parserIsSound = (): boolean => sound;

/** What is wrong with it, in a sentence or two; null where nothing is. */
export async function tableProblem(schema: string): Promise<string | null> {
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
  const problems = tables.map((table) => problemOf(table, madeTypes));
  return problems.some((problem) => problem === null) ? null : problems[0]!;
}

function reason(error: unknown): string {
  const { message, sqlDetails } = error as { message?: string; sqlDetails?: { cursorPosition?: number } };
  const position = sqlDetails?.cursorPosition;
  return `${String(message).slice(0, 200)}${typeof position === 'number' ? `, at character ${position + 1}` : ''}`;
}

/** A node of the parse tree, as far as it is looked at. */
type Tree = { [part: string]: unknown };
type Statement = Tree;

interface Column {
  name: string;
  type: string;
  /** The database itself gives each row another value. */
  generated: boolean;
}
interface Table {
  name: string;
  columns: Column[];
  /** Lists of columns that are unique together: primary keys among them. */
  unique: string[][];
  /** Lists of columns in which no two rows may agree: the unique ones, and those of partial or computed indexes and of exclusions. */
  exclusive: string[][];
  /** Names that constraints refer to. */
  referredTo: string[];
}

function readTables(statements: readonly Statement[]): Table[] {
  const tables: Table[] = [];
  for (const statement of statements) {
    const create = statement.CreateStmt as Tree | undefined;
    if (create) tables.push(readTable(create));
    const index = statement.IndexStmt as Tree | undefined;
    if (index) addIndex(tables, index);
    const alter = statement.AlterTableStmt as Tree | undefined;
    if (alter) for (const command of list(alter.cmds)) addConstraint(tableOf(tables, alter), command);
  }
  return tables;
}

const list = (value: unknown): Tree[] => (Array.isArray(value) ? (value as Tree[]) : []);
const textIn = (node: unknown): string =>
  ((node as Tree | undefined)?.String as { sval?: string } | undefined)?.sval ?? '';
const relationOf = (statement: Tree): string => String((statement.relation as Tree | undefined)?.relname);
const tableOf = (tables: readonly Table[], statement: Tree): Table | undefined =>
  tables.find(({ name }) => name === relationOf(statement));

function readTable(create: Tree): Table {
  const table: Table = { name: relationOf(create), columns: [], unique: [], exclusive: [], referredTo: [] };
  for (const element of list(create.tableElts)) {
    const column = element.ColumnDef as Tree | undefined;
    if (column) {
      const name = String(column.colname);
      const type = textIn(list((column.typeName as Tree | undefined)?.names).at(-1));
      const constraints = (list(column.constraints) as { Constraint?: Tree }[]).map(({ Constraint }) => Constraint);
      const generated = type.includes('serial') || constraints.some((one) => one?.contype === 'CONSTR_IDENTITY' || (type === 'uuid' && one?.contype === 'CONSTR_DEFAULT')); // prettier-ignore
      table.columns.push({ name, type, generated });
      if (constraints.some(isUnique)) addUnique(table, [name]);
    }
    addTableConstraint(table, element.Constraint as Tree | undefined);
  }
  return table;
}

const isUnique = (constraint: Tree | undefined): boolean =>
  constraint?.contype === 'CONSTR_PRIMARY' || constraint?.contype === 'CONSTR_UNIQUE';

function addUnique(table: Table, columns: string[]): void {
  table.unique.push(columns);
  table.exclusive.push(columns);
}

function addTableConstraint(table: Table, constraint: Tree | undefined): void {
  if (constraint?.contype === 'CONSTR_EXCLUSION') addExclusion(table, constraint);
  if (!constraint || !isUnique(constraint)) return;
  const keys = list(constraint.keys).map(textIn);
  if (keys.length === 0) return;
  addUnique(table, keys);
  table.referredTo.push(...keys);
}

/** `EXCLUDE USING … (a WITH =, b WITH =)`, which is a unique constraint by another name. Other operators are about ranges. */
function addExclusion(table: Table, constraint: Tree): void {
  const pairs = list(constraint.exclusions).map(({ List }) => list((List as Tree | undefined)?.items));
  const isEquality = (operator: Tree | undefined) => textIn(list((operator?.List as Tree | undefined)?.items).at(-1)) === '='; // prettier-ignore
  if (pairs.every(([, operator]) => isEquality(operator)))
    table.exclusive.push(pairs.flatMap(([element]) => columnsIn(element)));
}

/** Every column that a part of a statement names. */
function columnsIn(node: unknown): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { IndexElem, ColumnRef } = node as { IndexElem?: Tree; ColumnRef?: Tree };
  if (ColumnRef) return [textIn(list(ColumnRef.fields).at(-1))];
  if (typeof IndexElem?.name === 'string') return [IndexElem.name];
  return Object.values(node).flatMap(columnsIn);
}

function addConstraint(table: Table | undefined, command: Tree): void {
  const { def } = (command.AlterTableCmd ?? {}) as { def?: Tree };
  if (table) addTableConstraint(table, def?.Constraint as Tree | undefined);
}

function addIndex(tables: readonly Table[], index: Tree): void {
  const table = tableOf(tables, index);
  const columns = list(index.indexParams).map(({ IndexElem }) => String((IndexElem as Tree | undefined)?.name ?? ''));
  if (!table) return;
  table.referredTo.push(...columns.filter((column) => column !== ''));
  if (index.unique !== true) return;
  table.exclusive.push(columnsIn(index.indexParams));
  // A partial index leaves rows out.
  if (index.whereClause === undefined) table.unique.push(columns);
}

/** Names of the types that a statement makes. */
function typesMadeBy(statement: Statement): string[] {
  const made = (statement.CreateEnumStmt ?? statement.CreateDomainStmt) as Tree | undefined;
  const names = list(made?.typeName ?? made?.domainname);
  return names.length > 0 ? [textIn(names.at(-1))] : [];
}

const textTypes = ['text', 'varchar', 'bpchar', 'citext', 'uuid', 'bytea', 'name'];
const timeTypes = ['timestamptz', 'timestamp', 'int8', 'numeric', 'float8'];
const otherTypes = [
  'json', 'jsonb', 'int2', 'int4', 'smallint', 'integer', 'bigint', 'bool', 'boolean', 'serial', 'bigserial', 'smallserial', 'serial4', 'serial8',
  'date', 'time', 'timetz', 'interval', 'float4', 'xid', 'xid8', 'inet', 'char', 'bit', 'varbit', 'xml', 'money', 'hstore', 'oid',
]; // prettier-ignore

/** What a table of idempotency keys has besides the key, each in a column of its own. */
const parts = [
  { what: "the body’s hash", name: /hash|fingerprint|digest|checksum|sha/i, not: null, types: null },
  { what: 'the response', name: /response|reply|answer|result|body/i, not: /hash|fingerprint|digest|checksum/i, types: null },
  { what: 'the status', name: /status|state|phase|progress|complete|finished|done/i, not: /response|reply|answer|http/i, types: null },
  { what: 'the creation time', name: /creat|claim|insert|start|time|since|at$/i, not: null, types: timeTypes },
] as const; // prettier-ignore

/** What two payments may have in common: all that a body, a status or a moment gives them. */
const sharedNames =
  /hash|fingerprint|digest|checksum|sha|status|state|phase|progress|amount|currency|card|body|response|reply|answer|result|creat|claim|time|at$/i;
/** What is another for each payment. */
const ownNames = /key|charge|payment|transaction/i;
/** The hash of a body, unless it says that it is the key's. */
const bodyHashNames = /(?:hash|fingerprint|digest|checksum|sha)/i;

/** Columns that keep two payments with equal bodies from being stored side by side; null where there are none. */
function colliding({ columns, exclusive }: Table, keys: readonly string[]): string[] | null {
  const own = new Set(columns.filter(({ name, generated }) => generated || keys.includes(name) || (ownNames.test(name) && !bodyHashNames.test(name))).map(({ name }) => name)); // prettier-ignore
  return exclusive.find((together) => together.some((name) => sharedNames.test(name)) && !together.some((name) => own.has(name))) ?? null; // prettier-ignore
}

function problemOf(table: Table, madeTypes: ReadonlySet<string>): string | null {
  const { name, columns, unique, referredTo } = table;
  const names = columns.map((column) => column.name);
  const twice = names.find((column, index) => names.indexOf(column) !== index);
  if (twice !== undefined) return `The table ${name} defines the column ${twice} twice.`;
  const missing = referredTo.find((column) => !names.includes(column));
  if (missing !== undefined) return `The table ${name} has no column ${missing}, but a key or an index refers to it.`;
  const known = new Set([...textTypes, ...timeTypes, ...otherTypes, ...madeTypes]);
  const strange = columns.find(({ type }) => !known.has(type));
  if (strange)
    return `The column ${strange.name} of the table ${name} has the type ${strange.type}, which is not a PostgreSQL type.`;

  const isTextual = (type: string) => textTypes.includes(type) || madeTypes.has(type);
  const roles = (taken: Column) =>
    parts.find(
      ({ name: says, not, types }) =>
        !columns.some(
          (column) =>
            column !== taken &&
            says.test(column.name) &&
            !not?.test(column.name) &&
            (types === null || (types as readonly string[]).includes(column.type)),
        ),
    );
  const keys = columns.filter(
    (column) =>
      isTextual(column.type) && unique.some((together) => together.length === 1 && together[0] === column.name),
  );
  if (keys.length === 0)
    return `The table ${name} has no column for the key. Add a text column that is the primary key or unique on its own.`;
  const lacking = keys.map(roles);
  const complete = keys.filter((_, index) => lacking[index] === undefined).map((column) => column.name);
  if (complete.length > 0) {
    // Where the key and the body are both hashed, either could be the key by its type: then its name decides.
    const named = complete.filter((column) => !bodyHashNames.test(column) || /key|^idem(?!.*(?:fingerprint|body|request))/i.test(column)); // prettier-ignore
    const together = colliding(table, named.length > 0 ? named : complete.slice(0, 1));
    if (together === null) return null;
    return `The table ${name} allows each ${together.join(' with ')} only once, regardless of the key. If two customers pay the same amount at the same time, the second is refused. Only the key should be unique on its own.`;
  }
  return `The table ${name} has no column for ${lacking[0]!.what} that the judge can recognise by name and type.`;
}
