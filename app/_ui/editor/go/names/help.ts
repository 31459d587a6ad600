/** What the editor says about a place in a Go solution: completions, a name's declaration and a call's signature. */
import { readPackage, type Package } from './declarations.ts';
import { lastOperand, meaningOf, selectable, typeIn, type Scope } from './expressions.ts';
import { membersOf, underlying } from './members.ts';
import { placeAt, type CursorPlace } from './place.ts';
import { basicTypes, builtins, constants, keywords } from './predeclared.ts';
import { standardLibrary } from './standard-library.ts';
import { isInText, isName, statementsOf, type Token } from './token-tree.ts';
import type { Name } from './types.ts';

/** The packages that a solution may use. */
export function libraryWith(contract: string): Package[] {
  const name = /^package (\w+)/m.exec(contract)?.[1];
  const sources = { ...(name && { [`dojo/${name}`]: contract }), ...standardLibrary };
  return Object.entries(sources).map(([path, source]) => readPackage(path, source));
}

export interface Completion extends Pick<Name, 'name' | 'text' | 'doc' | 'embedded'> {
  kind: Name['kind'] | 'keyword';
  /** It is the key of a field in a literal, so a colon follows. */
  isKey?: boolean;
  /** The import that it needs, as text to insert at an offset. */
  adds?: { offset: number; text: string };
}

const words = (names: readonly string[], kind: Completion['kind']): Completion[] =>
  names.map((name) => ({ name, kind, text: '' }));

/** Puts a name at the caret, so that `env.` does not run on into the next line. */
const placeOfCaret = (source: string, offset: number, library: readonly Package[]): CursorPlace | null =>
  placeAt(`${source.slice(0, offset)}_${source.slice(offset)}`, offset, library);

/** The likeliest come first. The editor filters them by what the learner has typed. */
export function completionsAt(source: string, offset: number, library: readonly Package[]): Completion[] {
  const place = isInText(source, offset) ? null : placeOfCaret(source, offset, library);
  if (!place || !isName(place.token) || isNewName(place)) return [];
  const { scope, before, after, literal } = place;
  if (before.at(-1)?.text === '.') return afterDot(lastOperand(before.slice(0, -1)), scope);
  const keys = (literal?.inside ?? []).filter((_, at, all) => all[at + 1]?.text === ':').map(({ text }) => text);
  const fields = keysAt(place).filter(({ name }) => !keys.includes(name));
  const offered = fields.map((field) => ({ ...field, isKey: after[0]?.text !== ':' }));
  if (keysAt(place).length > 0 && keys.length > 0) return offered;
  return [
    ...offered,
    ...[...scope.names.values()].reverse(),
    ...words(builtins, 'function'),
    ...words(basicTypes, 'type'),
    ...words([...constants, ...keywords], 'keyword'),
  ];
}

const isNewName = ({ before }: CursorPlace): boolean =>
  /^(func|var|const|type|package)$/.test(before.at(-1)?.text ?? '');

/** The fields of the struct literal in which the place begins an element. */
function keysAt({ literal, before, scope }: CursorPlace): Name[] {
  const type = underlying(literal?.type, scope.packages);
  if (type?.kind !== 'struct' || (before.at(-1)?.text ?? ',') !== ',') return [];
  return membersOf(literal!.type, scope.packages).filter((member) => type.members.includes(member));
}

function afterDot(operand: readonly Token[], scope: Scope): Completion[] {
  const meaning = meaningOf(operand, scope);
  if (meaning.kind === 'package') {
    const adds = importOf(scope.packages.get(meaning.home), scope.solution);
    return selectable(meaning, scope).map((name) => ({ ...name, adds }));
  }
  if (typeIn(meaning)) return selectable(meaning, scope);
  // Enter accepts a guess, which would rewrite a right name from a package that is not imported yet.
  const lacksContract = ![...scope.packages.values()].some(({ path }) => path.startsWith('dojo/'));
  const isUndeclared = operand.length === 1 && !scope.names.has(operand[0]!.text);
  return lacksContract || isUndeclared ? [] : everyMember(scope);
}

/** For a value whose type is unknown: the fields and methods of the solution's and the contract's types. */
function everyMember({ packages }: Scope): Name[] {
  const own = [...packages.values()].filter(({ path }) => !Object.hasOwn(standardLibrary, path));
  const members = own.flatMap(({ home, names }) =>
    [...names.keys()].flatMap((name) => membersOf({ kind: 'named', home, name }, packages)),
  );
  // Several types may have the name, so no one comment applies.
  return [...new Map(members.map((member) => [member.name, { ...member, doc: undefined }])).values()];
}

function importOf(wanted: Package | undefined, { imports, tree }: Package): Completion['adds'] {
  if (!wanted || [...imports.values()].includes(wanted.home)) return undefined;
  const heading = statementsOf(tree).findLast(([first]) => /^(package|import)$/.test(first!.text));
  const last = heading?.at(-1);
  if (!last) return undefined;
  if (last.inside) return { offset: last.start + 1, text: `\n\t"${wanted.path}"${last.inside.length ? '' : '\n'}` };
  return { offset: last.end, text: `${heading![0]!.text === 'package' ? '\n' : ''}\nimport "${wanted.path}"` };
}

/** The declaration of the last name in `operand`. */
function declarationOf(operand: readonly Token[], scope: Scope): Name | undefined {
  const last = operand.at(-1)!.text;
  if (operand.at(-2)?.text !== '.') return scope.names.get(last);
  return selectable(meaningOf(operand.slice(0, -2), scope), scope).find(({ name }) => name === last);
}

/** The declaration of the name at `offset`. */
export function hoverAt(source: string, offset: number, library: readonly Package[]): Name | undefined {
  const place = placeAt(source, offset, library);
  if (!place || !isName(place.token)) return undefined;
  const { token, before, after, scope } = place;
  const key = after[0]?.text === ':' && keysAt(place).find(({ name }) => name === token.text);
  if (key) return key;
  // What is declared here is not in scope yet, and must not pass for an outer name that it hides.
  const isDeclared = after.find((one) => one.text !== ',' && !isName(one))?.text === ':=' || isName(after[0]);
  return isDeclared && before.at(-1)?.text !== '.' ? undefined : declarationOf(lastOperand([...before, token]), scope);
}

export interface Signature {
  name: string;
  parameters: string[];
  results: string[];
  /** The index of the parameter at the caret. */
  active: number;
  doc?: string;
}

export function signatureAt(source: string, offset: number, library: readonly Package[]): Signature | undefined {
  const place = placeOfCaret(source, offset, library);
  if (!place?.call) return undefined;
  const found = declarationOf(place.call.callee, place.scope);
  const type = found?.kind === 'type' ? undefined : underlying(found?.type, place.scope.packages);
  if (!found || type?.kind !== 'function') return undefined;
  const parameters = type.parameters.map(({ text }) => text);
  const results = type.results.map(({ text }) => text);
  const active = Math.min(place.call.argument, parameters.at(-1)?.includes('...') ? parameters.length - 1 : Infinity);
  return { name: found.name, parameters, results, active, doc: found.doc };
}
