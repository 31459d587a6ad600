/** Reads tables, with their columns and unique constraints, from PostgreSQL's parse tree. */

/** A node of the parse tree, typed only as far as we need. */
type Tree = { [part: string]: unknown };
export type Statement = Tree;

export interface Column {
  name: string;
  type: string;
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
}

/** The tables that the statements create, including the indexes and constraints that later statements add. */
export function readTables(statements: readonly Statement[]): Table[] {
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
      const generated = type.includes('serial') || constraints.some((constraint) => generates(constraint, type));
      table.columns.push({ name, type, generated });
      if (constraints.some(isUnique)) addUnique(table, [name]);
    }
    addTableConstraint(table, element.Constraint as Tree | undefined);
  }
  return table;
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

/** The names of the enums and domains that a statement creates. */
export function typesMadeBy(statement: Statement): string[] {
  const made = (statement.CreateEnumStmt ?? statement.CreateDomainStmt) as Tree | undefined;
  const names = list(made?.typeName ?? made?.domainname);
  return names.length > 0 ? [textIn(names.at(-1))] : [];
}
