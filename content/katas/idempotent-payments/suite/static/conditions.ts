/** Evaluates the usual conditions of CHECK constraints on a row. What it does not understand never refuses a row. */
import { constantIn, list, textIn, type Tree } from './tree.ts';

/** Undefined is a value that we do not know. */
type Value = string | number | boolean | null | undefined;
/** A row's known values, by column. */
export type Row = ReadonlyMap<string, Value>;

/** A hostile condition may be nested deeply enough to overflow the stack. */
const depthMax = 40;
const lengthFunctions = ['length', 'char_length', 'character_length', 'octet_length'];

/** Whether the condition is certainly false for this row. */
export const refuses = (condition: unknown, row: Row): boolean => valueOf(condition, row, 0) === false;

function valueOf(node: unknown, row: Row, depth: number): Value {
  if (typeof node !== 'object' || node === null || depth > depthMax) return undefined;
  const inner = (part: unknown): Value => valueOf(part, row, depth + 1);
  const { ColumnRef, TypeCast, NullTest, FuncCall, BoolExpr, A_Expr } = node as Record<string, Tree | undefined>;
  if (ColumnRef) return row.get(textIn(list(ColumnRef.fields).at(-1)));
  if (TypeCast) return inner(TypeCast.arg);
  if (NullTest) {
    const tested = inner(NullTest.arg);
    return tested === undefined ? undefined : (tested === null) === (NullTest.nulltesttype === 'IS_NULL');
  }
  if (FuncCall) {
    const text = inner(list(FuncCall.args)[0]);
    const measures = lengthFunctions.includes(textIn(list(FuncCall.funcname).at(-1)));
    return measures && typeof text === 'string' ? text.length : undefined;
  }
  if (BoolExpr) {
    const parts = list(BoolExpr.args).map(inner);
    if (BoolExpr.boolop === 'NOT_EXPR') return not(parts[0]);
    return BoolExpr.boolop === 'OR_EXPR' ? some(parts) : every(parts);
  }
  return A_Expr ? operation(A_Expr, inner) : constantIn(node);
}

function operation({ kind, name, lexpr, rexpr }: Tree, inner: (part: unknown) => Value): Value {
  const operator = textIn(list(name).at(-1));
  const left = inner(lexpr);
  const { List, A_ArrayExpr } = (rexpr ?? {}) as Record<string, Tree | undefined>;
  const items = list(List?.items ?? A_ArrayExpr?.elements).map(inner);
  if (kind === 'AEXPR_OP' && (operator === '~' || operator === '~*')) return matches(left, inner(rexpr));
  if (kind === 'AEXPR_OP') return compare(operator, left, inner(rexpr));
  if (kind === 'AEXPR_BETWEEN') return every([compare('>=', left, items[0]), compare('<=', left, items[1])]);
  if ((kind !== 'AEXPR_IN' && kind !== 'AEXPR_OP_ANY') || items.length === 0) return undefined;
  const each = items.map((item) => compare(operator, left, item));
  // NOT IN is an IN with the operator <>.
  return kind === 'AEXPR_IN' && operator === '<>' ? every(each) : some(each);
}

/** A pattern that is one class of characters with a count, such as `^[0-9a-f]{32}$`. */
const countedClass = /^\^(?:\[[^[\]\\]+\]|\[\[:[a-z]+:\]\]|\\w|\.)\{(\d+)(?:,(\d*))?\}\$$/;

/** Knows only that a text of the wrong length does not match. It never runs the pattern, which may be hostile. */
function matches(text: Value, pattern: Value): Value {
  const counts = typeof pattern === 'string' ? countedClass.exec(pattern) : null;
  if (!counts || typeof text !== 'string') return undefined;
  const [, least, most = least] = counts;
  return text.length < Number(least) || (most !== '' && text.length > Number(most)) ? false : undefined;
}

function compare(operator: string, left: Value, right: Value): Value {
  if (left == null || right == null || typeof left !== typeof right) return undefined;
  if (operator === '=' || operator === '<>') return (left === right) === (operator === '=');
  if (typeof left !== 'number' || typeof right !== 'number') return undefined;
  return new Map([
    ['<', left < right],
    ['<=', left <= right],
    ['>', left > right],
    ['>=', left >= right],
  ]).get(operator);
}

const not = (value: Value): Value => (typeof value === 'boolean' ? !value : undefined);
const some = (values: readonly Value[]): Value =>
  values.includes(true) ? true : values.every((value) => value === false) ? false : undefined;
const every = (values: readonly Value[]): Value => not(some(values.map(not)));
