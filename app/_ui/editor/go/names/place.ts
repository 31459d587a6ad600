/** Walks from the top of a solution to one token, and collects the names that are in scope there. */
import { declaredBy, partsOfFunction, readPackage, type Package } from './declarations.ts';
import { basic, lastOperand, meaningOf, typesOf, type Scope } from './expressions.ts';
import { describeType, solutionName, underlying } from './members.ts';
import { hasHeader, indexOf, isCase, isName, split, statementsOf, type Token } from './token-tree.ts';
import { readSignature, readType, type Name, type Type } from './types.ts';

export interface CursorPlace {
  scope: Scope;
  token: Token;
  /** The tokens of its statement, or between its brackets, on either side. */
  before: readonly Token[];
  after: readonly Token[];
  /** Set directly inside the braces of a composite literal. */
  literal?: { type: Type; inside: readonly Token[] };
  /** The innermost call around it. `argument` counts from 0. */
  call?: { callee: readonly Token[]; argument: number };
}

const holds = (offset: number) => (token: Token) => token.start <= offset && offset < token.end;

/** Null if no token is at `offset`. */
export function placeAt(source: string, offset: number, library: readonly Package[]): CursorPlace | null {
  const scope = scopeOf(readPackage(solutionName, source), library);
  let tokens: readonly Token[] = scope.solution.tree;
  let literal: CursorPlace['literal'];
  let call: CursorPlace['call'];
  /** The name that the enclosing type switch declares. */
  let switched: string | undefined;
  for (let isTop = true; ; isTop = false) {
    const statements = statementsOf(tokens);
    const at = statements.findIndex((statement) => statement.some(holds(offset)));
    if (at < 0) return null;
    if (!isTop && !literal) declareAbove(statements.slice(0, at), switched, scope);
    const index = statements[at]!.findIndex(holds(offset));
    const before = statements[at]!.slice(0, index);
    const [token, ...after] = statements[at]!.slice(index);
    declareHeader(before, token!, scope);
    if (!token!.inside) return { scope, token: token!, before, after, literal, call };
    tokens = token!.inside;
    const isBody = token!.text === '{' && declareSignature(before, isTop, scope);
    const type: Type | undefined =
      token!.text === '{' && !isBody ? literalType(before, literal?.type, scope) : undefined;
    literal = type && { type, inside: tokens };
    const isTypeSwitch = before.at(-1)?.inside?.[0]?.text === 'type';
    switched = isTypeSwitch ? before[before.findLastIndex(({ text }) => text === ':=') - 1]?.text : undefined;
    const argument = tokens.filter(({ text, start }) => text === ',' && start < offset).length;
    if (token!.text === '{') call = undefined;
    else if (token!.text === '(' && isName(before.at(-1))) call = { callee: lastOperand(before), argument };
  }
}

/** A known package counts as imported, because completing one of its names adds the import. */
function scopeOf(solution: Package, library: readonly Package[]): Scope {
  const packages = new Map([...library, solution].map((one) => [one.home, one]));
  const scope: Scope = { solution, packages, names: new Map() };
  for (const [name, home] of [...library.map(({ home }) => [home, home] as const), ...solution.imports]) {
    const doc = packages.get(home)?.doc?.split('\n\n')[0];
    scope.names.set(name, { name, kind: 'package', text: `package ${home}`, doc, home });
  }
  declare([...solution.names.values()], scope);
  for (const statement of statementsOf(solution.tree)) if (statement[0]!.text === 'var') declareIn(statement, scope);
  return scope;
}

function declare(names: readonly Name[], scope: Scope): void {
  for (const one of names) if (one.name !== '_') scope.names.set(one.name, one);
}

const variable = (name: string, type: Type | undefined): Name => ({
  name,
  kind: 'variable',
  type,
  text: `var ${name} ${describeType(type)}`.trim(),
});

function declareIn(statement: readonly Token[], scope: Scope): void {
  const infer = (values: readonly Token[]) => typesOf(values, scope);
  const at = indexOf(statement, ':=');
  if (at < 0) return declare(declaredBy(statement, scope.solution, infer), scope);
  const right = statement.slice(at + 1);
  const types = right[0]?.text === 'range' ? rangeTypes(infer(right.slice(1))[0], scope) : infer(right);
  const names = statement.slice(0, at).filter(isName);
  declare(
    names.map(({ text }, position) => variable(text, types[position])),
    scope,
  );
}

function rangeTypes(over: Type | undefined, { packages }: Scope): (Type | undefined)[] {
  const type = underlying(over, packages);
  if (type?.kind === 'slice') return [basic('int'), type.element];
  if (type?.kind === 'map') return [type.key, type.element];
  return type?.kind === 'channel' ? [type.element] : type?.kind === 'named' && type.name === 'int' ? [over] : [];
}

/** Declares what a block's earlier statements declare. Each case is a block of its own. */
function declareAbove(statements: readonly Token[][], switched: string | undefined, scope: Scope): void {
  for (const statement of statements.slice(Math.max(statements.findLastIndex(isCase), 0))) {
    const isOneType = statement[0]!.text === 'case' && indexOf(statement, ',') < 0;
    if (switched && isOneType) declare([variable(switched, readType(statement.slice(1), scope.solution).type)], scope);
    else if (!hasHeader(statement)) declareIn(statement, scope);
  }
}

/** Declares the names in the finished clauses of `if`, `for` and `switch`. */
function declareHeader(before: readonly Token[], token: Token, scope: Scope): void {
  if (!hasHeader(before)) return;
  const clauses = split(before, ';', 'else');
  const isLastFinished = token.text === '{' || before.at(-1)!.text === ';';
  for (const clause of isLastFinished ? clauses : clauses.slice(0, -1)) declareIn(clause, scope);
}

/** If `before` ends in a function's signature, declares its names and returns true. */
function declareSignature(before: readonly Token[], isTop: boolean, scope: Scope): boolean {
  const { solution } = scope;
  for (const [at, { text }] of before.entries()) {
    if (text !== 'func') continue;
    const declared = isTop && at === 0 ? partsOfFunction(before, solution) : undefined;
    const { type, rest } = readSignature(declared?.signature ?? before.slice(at + 1), solution);
    if (rest.length > 0) continue;
    declare([...(declared?.receiver ? [declared.receiver] : []), ...type.parameters, ...type.results], scope);
    return true;
  }
  return false;
}

/** The type of the literal whose brace follows `before`. Inside another literal, it may be left out. */
function literalType(before: readonly Token[], outer: Type | undefined, scope: Scope): Type | undefined {
  const around = underlying(outer, scope.packages);
  if (/^[,:]$/.test(before.at(-1)?.text ?? ',')) return around && 'element' in around ? around.element : undefined;
  let start = before.length - lastOperand(before).length;
  while (/^(\[|\*|map)$/.test(before[start - 1]?.text ?? '')) start--;
  const meaning = meaningOf(before.slice(start), scope);
  return meaning.kind === 'type' ? meaning.type : undefined;
}
