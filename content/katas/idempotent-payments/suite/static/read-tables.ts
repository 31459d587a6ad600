/** Reads tables, with their columns and constraints, from PostgreSQL's parse tree. */
import { constantIn, list, textIn, type Tree } from './tree.ts';

export type Statement = Tree;

/** What a column's type lets in. A domain counts as its base type. */
interface ColumnType {
  type: string;
  /** The most characters that it takes, or null if it has no such limit. */
  length: number | null;
  /** An enum's values, or null for any other type. Its columns share the list, so a later ALTER TYPE reaches them. */
  labels: string[] | null;
  /** A domain's conditions, which call the column `value`. They are shared likewise. */
  domainChecks: unknown[];
  /** A domain may bring these of its own. */
  hasDefault?: boolean;
  notNull?: boolean;
}
export interface Column extends ColumnType {
  name: string;
  notNull: boolean;
  hasDefault: boolean;
  /** The database generates a different value for each row. */
  generated: boolean;
}
export interface Table {
  name: string;
  columns: Column[];
  /** Groups of columns that are unique together, including primary keys. */
  unique: string[][];
  /**
   * Groups of columns in which no two rows may agree: the unique groups, plus those of partial indexes, expression
   * indexes and exclusion constraints.
   */
  exclusive: string[][];
  /** Names that constraints refer to. */
  referredTo: string[];
  /** The conditions of its CHECK constraints. */
  checks: unknown[];
}

/** The tables that the statements create, including the indexes and constraints that later statements add. */
export function readTables(statements: readonly Statement[]): Table[] {
  const tables: Table[] = [];
  const made = new Map<string, ColumnType>();
  for (const statement of statements) {
    addType(made, statement);
    alterType(made, statement);
    const create = statement.CreateStmt as Tree | undefined;
    if (create) tables.push(readTable(create, made));
    const index = statement.IndexStmt as Tree | undefined;
    if (index) addIndex(tables, index);
    const alter = statement.AlterTableStmt as Tree | undefined;
    if (alter) for (const command of list(alter.cmds)) alterTable(tableOf(tables, alter), command, made);
  }
  return tables;
}

const relationOf = (statement: Tree): string => String((statement.relation as Tree | undefined)?.relname);
const tableOf = (tables: readonly Table[], statement: Tree): Table | undefined =>
  tables.find(({ name }) => name === relationOf(statement));

const constraintsOf = ({ constraints }: Tree): Tree[] =>
  list(constraints).flatMap(({ Constraint }) => (Constraint ? [Constraint as Tree] : []));
const checksIn = (constraints: readonly Tree[]): unknown[] =>
  constraints.flatMap(({ contype, raw_expr }) => (contype === 'CONSTR_CHECK' ? [raw_expr] : []));

function typeOf({ typeName }: Tree, made: ReadonlyMap<string, ColumnType>): ColumnType {
  const { names, typmods } = (typeName ?? {}) as Tree;
  const type = textIn(list(names).at(-1));
  const limit = type === 'varchar' || type === 'bpchar' ? constantIn(list(typmods)[0]) : type === 'name' ? 63 : null;
  return made.get(type) ?? { type, length: typeof limit === 'number' ? limit : null, labels: null, domainChecks: [] };
}

function addType(made: Map<string, ColumnType>, statement: Statement): void {
  const [type] = typesMadeBy(statement);
  const { CreateEnumStmt, CreateDomainStmt } = statement as Record<string, Tree | undefined>;
  if (CreateEnumStmt)
    made.set(type!, { type: type!, length: null, labels: list(CreateEnumStmt.vals).map(textIn), domainChecks: [] });
  if (!CreateDomainStmt) return;
  const base = typeOf(CreateDomainStmt, made);
  const constraints = constraintsOf(CreateDomainStmt);
  made.set(type!, { ...base, domainChecks: checksIn(constraints), ...nullRulesOf(base, constraints) });
}

function alterType(made: ReadonlyMap<string, ColumnType>, statement: Statement): void {
  const { AlterEnumStmt, AlterDomainStmt } = statement as Record<string, Tree | undefined>;
  const type = made.get(textIn(list((AlterEnumStmt ?? AlterDomainStmt)?.typeName).at(-1)));
  if (AlterEnumStmt && type?.labels) {
    const kept = type.labels.filter((label) => label !== AlterEnumStmt.oldVal);
    type.labels.splice(0, Infinity, ...kept, String(AlterEnumStmt.newVal));
  }
  // X stands for DROP CONSTRAINT.
  if (AlterDomainStmt?.subtype === 'X') type?.domainChecks.splice(0);
}

/** Whether null is refused, and whether a default other than null takes its place. */
function nullRulesOf(type: ColumnType, constraints: readonly Tree[]): Pick<Column, 'notNull' | 'hasDefault'> {
  const fills = ({ contype, raw_expr }: Tree) =>
    (contype === 'CONSTR_DEFAULT' || contype === 'CONSTR_GENERATED') &&
    (raw_expr as { A_Const?: Tree } | undefined)?.A_Const?.isnull !== true;
  return {
    notNull: type.notNull === true || constraints.some(({ contype }) => contype === 'CONSTR_NOTNULL'),
    hasDefault: type.hasDefault === true || constraints.some(fills),
  };
}

function readTable(create: Tree, made: ReadonlyMap<string, ColumnType>): Table {
  const table: Table = { name: relationOf(create), columns: [], unique: [], exclusive: [], referredTo: [], checks: [] };
  for (const element of list(create.tableElts)) {
    if (element.ColumnDef) addColumn(table, element.ColumnDef as Tree, made);
    addTableConstraint(table, element.Constraint as Tree | undefined);
  }
  return table;
}

function addColumn(table: Table, column: Tree, made: ReadonlyMap<string, ColumnType>): void {
  const name = String(column.colname);
  const columnType = typeOf(column, made);
  const { type } = columnType;
  const constraints = constraintsOf(column);
  const generated = type.includes('serial') || constraints.some((constraint) => generates(constraint, type));
  table.columns.push({ ...columnType, name, ...nullRulesOf(columnType, constraints), generated });
  table.checks.push(...checksIn(constraints));
  if (constraints.some(isUnique)) addUnique(table, [name]);
}

const generates = (constraint: Tree | undefined, type: string): boolean =>
  constraint?.contype === 'CONSTR_IDENTITY' || (type === 'uuid' && constraint?.contype === 'CONSTR_DEFAULT');

const isUnique = (constraint: Tree | undefined): boolean =>
  constraint?.contype === 'CONSTR_PRIMARY' || constraint?.contype === 'CONSTR_UNIQUE';

function addUnique(table: Table, columns: string[]): void {
  table.unique.push(columns);
  table.exclusive.push(columns);
}

function addTableConstraint(table: Table, constraint: Tree | undefined): void {
  if (constraint?.contype === 'CONSTR_EXCLUSION') addExclusion(table, constraint);
  if (constraint) table.checks.push(...checksIn([constraint]));
  if (!constraint || !isUnique(constraint)) return;
  const keys = list(constraint.keys).map(textIn);
  if (keys.length === 0) return;
  addUnique(table, keys);
  table.referredTo.push(...keys);
}

/** `EXCLUDE USING … (a WITH =, b WITH =)` is a unique constraint by another name. Other operators concern ranges. */
function addExclusion(table: Table, constraint: Tree): void {
  const pairs = list(constraint.exclusions).map(({ List }) => list((List as Tree | undefined)?.items));
  const isEquality = (operator: Tree | undefined) =>
    textIn(list((operator?.List as Tree | undefined)?.items).at(-1)) === '=';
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

function alterTable(table: Table | undefined, command: Tree, made: ReadonlyMap<string, ColumnType>): void {
  const { def, subtype, name } = (command.AlterTableCmd ?? {}) as { def?: Tree; subtype?: string; name?: string };
  const added = subtype === 'AT_AddColumn' ? (def?.ColumnDef as Tree) : undefined;
  // ADD COLUMN IF NOT EXISTS may name a column that the table has already.
  if (added && table?.columns.every((one) => one.name !== added.colname)) addColumn(table, added, made);
  if (table) addTableConstraint(table, def?.Constraint as Tree | undefined);
  const column = table?.columns.find((one) => one.name === name);
  if (column && (subtype === 'AT_SetNotNull' || subtype === 'AT_DropNotNull'))
    column.notNull = subtype === 'AT_SetNotNull';
  if (column && subtype === 'AT_ColumnDefault') column.hasDefault = def !== undefined;
  if (column && subtype === 'AT_AlterColumnType') Object.assign(column, typeOf(def?.ColumnDef as Tree, made));
  if (table && column && subtype === 'AT_DropColumn') dropColumn(table, column.name);
  // PostgreSQL invents the names of most constraints, so any of the CHECKs so far may be the one that goes.
  if (table && subtype === 'AT_DropConstraint') table.checks = [];
}

function dropColumn(table: Table, name: string): void {
  table.columns = table.columns.filter((column) => column.name !== name);
  table.referredTo = table.referredTo.filter((column) => column !== name);
  table.exclusive = table.exclusive.filter((together) => !together.includes(name));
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

/** The names of the enums and domains that a statement creates. */
export function typesMadeBy(statement: Statement): string[] {
  const made = (statement.CreateEnumStmt ?? statement.CreateDomainStmt) as Tree | undefined;
  // A domain's `typeName` is its base type.
  const names = list(made?.domainname ?? made?.typeName);
  return names.length > 0 ? [textIn(names.at(-1))] : [];
}
