/** Follows an expression from its first name, through fields, calls and indices, to its type. */
import type { Package } from './declarations.ts';
import { isVisible, membersOf, solutionName, underlying, type Packages } from './members.ts';
import { basicTypes } from './predeclared.ts';
import { isName, split, type Token } from './token-tree.ts';
import { parametersIn, readType, type Name, type Type } from './types.ts';

export interface Scope {
  solution: Package;
  packages: Packages;
  names: Map<string, Name>;
}

export type Meaning =
  | { kind: 'package'; home: string }
  | { kind: 'type'; type?: Type }
  /** A call may give several values. None means that the type is unknown. */
  | { kind: 'values'; types: readonly (Type | undefined)[] };

const value = (...types: (Type | undefined)[]): Meaning => ({ kind: 'values', types });
export const basic = (name: string): Type => ({ kind: 'named', home: solutionName, name });

/** The type of a value, or the type itself. */
export const typeIn = (meaning: Meaning): Type | undefined =>
  meaning.kind === 'package' ? undefined : meaning.kind === 'type' ? meaning.type : meaning.types[0];

/** What may follow a dot. */
export const selectable = (meaning: Meaning, { packages }: Scope): Name[] =>
  meaning.kind === 'package'
    ? [...(packages.get(meaning.home)?.names.values() ?? [])].filter((name) => isVisible(name, meaning.home))
    : membersOf(typeIn(meaning), packages);

function meaningOfName(found: Name | undefined, { packages }: Scope): Meaning {
  if (found?.kind === 'package') return { kind: 'package', home: found.home! };
  if (found?.kind !== 'type') return value(found?.type);
  // A type that a function declares cannot be looked up by its name.
  const isLocal = packages.get(found.home!)?.names.get(found.name) !== found;
  return { kind: 'type', type: isLocal ? found.type : { kind: 'named', home: found.home!, name: found.name } };
}

/** The types on the right of `:=`. */
export function typesOf(tokens: readonly Token[], scope: Scope): readonly (Type | undefined)[] {
  const meanings = split(tokens, ',').map((expression) => meaningOf(expression, scope));
  return meanings.length === 1 && meanings[0]!.kind === 'values' ? meanings[0]!.types : meanings.map(typeIn);
}

export function meaningOf(tokens: readonly Token[], scope: Scope): Meaning {
  const first = tokens[0]?.text ?? '';
  if (tokens.some(({ text }) => /^([=!<>]=|&&|\|\|)$/.test(text)) || first === '!') return value(basic('bool'));
  if (/^[&*-]$/.test(first)) return meaningOf(tokens.slice(1), scope);
  if (first === '<-') return value(elementOf(meaningOf(tokens.slice(1), scope), scope), basic('bool'));
  let { meaning, rest } = startOf(tokens, scope);
  // Arithmetic ends the loop, and keeps the type on its left.
  for (; rest[0]?.inside || (rest[0]?.text === '.' && rest[1]); rest = rest.slice(rest[0].inside ? 1 : 2))
    meaning = rest[0].inside ? applied(meaning, rest[0], scope) : selected(meaning, rest[1]!, scope);
  return meaning;
}

function startOf(tokens: readonly Token[], scope: Scope): { meaning: Meaning; rest: readonly Token[] } {
  const [first, ...rest] = tokens;
  if (!first) return { meaning: value(), rest };
  if (/^(\[|map|chan|func|struct|interface)$/.test(first.text)) {
    const read = readType(tokens, scope.solution);
    return { meaning: { kind: 'type', type: read.type }, rest: read.rest };
  }
  if (first.inside) return { meaning: meaningOf(first.inside, scope), rest };
  if (/^["`]/.test(first.text)) return { meaning: value(basic('string')), rest };
  // In `150 * time.Millisecond`, the number takes the type on its right.
  if (/^\d/.test(first.text) && rest.length > 1) return { meaning: meaningOf(rest.slice(1), scope), rest: [] };
  if (/^\d+$/.test(first.text)) return { meaning: value(basic('int')), rest };
  const found = scope.names.get(first.text);
  if (found) return { meaning: meaningOfName(found, scope), rest };
  if (basicTypes.includes(first.text)) return { meaning: { kind: 'type', type: basic(first.text) }, rest };
  if (rest[0]?.text !== '(') return { meaning: value(), rest };
  if (/^(len|cap|copy)$/.test(first.text)) return { meaning: value(basic('int')), rest: rest.slice(1) };
  const takesAfterFirst = /^(make|new|append|min|max)$/.test(first.text);
  return { meaning: value(takesAfterFirst ? typesOf(rest[0].inside!, scope)[0] : undefined), rest: rest.slice(1) };
}

/** `.name`, or the assertion `.(T)`. */
function selected(meaning: Meaning, token: Token, scope: Scope): Meaning {
  if (token.inside?.[0]?.text === 'type') return meaning;
  if (token.inside) return value(readType(token.inside, scope.solution).type, basic('bool'));
  const found = selectable(meaning, scope).find(({ name }) => name === token.text);
  return meaningOfName(found, scope);
}

function elementOf(meaning: Meaning, { packages }: Scope): Type | undefined {
  const type = underlying(typeIn(meaning), packages);
  return type && 'element' in type ? type.element : undefined;
}

/** A call, a conversion, an index, a slice, type arguments or a literal's braces. */
function applied(meaning: Meaning, brackets: Token, scope: Scope): Meaning {
  if (meaning.kind === 'type') return brackets.text === '[' ? meaning : value(meaning.type);
  const type = underlying(typeIn(meaning), scope.packages);
  if (brackets.text === '[') {
    if (type?.kind === 'function') return value(instantiated(type, brackets, scope));
    return brackets.inside!.some(({ text }) => text === ':')
      ? meaning
      : value(elementOf(meaning, scope), basic('bool'));
  }
  if (brackets.text !== '(' || type?.kind !== 'function') return value();
  // A single letter is a type parameter. The first argument says what it is, as in `slices.Clone`.
  const result = type.results[0]?.text;
  const parameter = type.parameters[0]?.text;
  if (result?.length === 1)
    return value(parameter?.endsWith(` ${result}`) ? typesOf(brackets.inside!, scope)[0] : undefined);
  return value(...type.results.map((one) => one.type));
}

/** A result that is a type parameter takes the first type argument, as in `errors.AsType[*T]`. */
function instantiated(generic: Type & { kind: 'function' }, brackets: Token, { solution }: Scope): Type {
  const [first] = split(brackets.inside, ',');
  const [argument] = parametersIn(first, solution);
  const results = generic.results.map((one) => (one.text.length === 1 && argument ? argument : one));
  return { ...generic, results };
}

/** The operand that `tokens` end in, such as `n.env.Load()` in `saved := n.env.Load()`. */
export function lastOperand(tokens: readonly Token[]): readonly Token[] {
  let start = tokens.length - 1;
  for (; start > 0; start--) {
    const before = tokens[start - 1]!;
    const token = tokens[start]!;
    const followsOperand = isName(before) || before.inside !== undefined;
    if (!(before.text === '.' || (followsOperand && (token.text === '.' || token.inside)))) break;
  }
  return tokens.slice(Math.max(start, 0));
}
