/** Reads Go's types, as far as completion needs them: a pointer is its target, and an array is a slice. */
import { indexOf, isName, split, statementsOf, type Token } from './token-tree.ts';

export type Type =
  /** `home` is the name of the package in which to look it up. */
  | { kind: 'named'; home: string; name: string }
  | { kind: 'slice' | 'channel'; element?: Type }
  | { kind: 'map'; key?: Type; element?: Type }
  | { kind: 'function'; parameters: Name[]; results: Name[] }
  | { kind: 'struct' | 'interface'; members: Name[] };

/** Something that is declared. */
export interface Name {
  name: string;
  kind: 'package' | 'type' | 'constant' | 'variable' | 'function' | 'field' | 'method';
  /** For a type, the one that it is declared as. Undefined if it is unknown. */
  type?: Type;
  /** Its declaration, as a hover shows it. */
  text: string;
  doc?: string;
  embedded?: boolean;
  /** The package that declares a type, or that a package's name stands for. */
  home?: string;
}

/** The file that is being read. */
export interface File {
  source: string;
  home: string;
  /** The packages' own names, by the names that this file gives them. */
  imports: ReadonlyMap<string, string>;
}

/** Without comments and blank lines. */
export const textOf = (tokens: readonly Token[], { source }: File): string =>
  source
    .slice(tokens[0]?.start ?? 0, tokens.at(-1)?.end ?? 0)
    .replace(/("(?:[^"\\\n]|\\.)*")|[ \t]*\/\/.*/g, '$1')
    .replace(/\n\s*\n/g, '\n');

/** Reads the type at the start of `tokens`. `rest` is what follows it. */
export function readType(tokens: readonly Token[], file: File): { type?: Type; rest: readonly Token[] } {
  const [first, second, third] = tokens;
  const around = (skipped: number, wrap: (inner: Type | undefined) => Type | undefined) => {
    const { type, rest } = readType(tokens.slice(skipped), file);
    return { type: wrap(type), rest };
  };
  switch (first?.text ?? '') {
    case '*':
    case '<-':
      return around(1, (type) => type);
    case '[':
    case '...':
      return around(1, (element) => ({ kind: 'slice', element }));
    case 'chan':
      return around(1, (element) => ({ kind: 'channel', element }));
    case 'map':
      return around(2, (element) => ({ kind: 'map', key: readType(second?.inside ?? [], file).type, element }));
    case 'func':
      return readSignature(tokens.slice(1), file);
    case 'struct':
    case 'interface': {
      const kind = first!.text as 'struct' | 'interface';
      const members = statementsOf(second?.inside).flatMap((line) => membersIn(line, kind, file));
      return { type: { kind, members }, rest: tokens.slice(2) };
    }
  }
  if (!isName(first)) return { rest: tokens };
  const isQualified = second?.text === '.' && isName(third);
  const [home, name] = isQualified ? [file.imports.get(first.text) ?? first.text, third.text] : [file.home, first.text];
  const rest = tokens.slice(isQualified ? 3 : 1);
  return { type: { kind: 'named', home, name }, rest: rest[0]?.text === '[' ? rest.slice(1) : rest };
}

/** Reads the parameters and results at the start of `tokens`, after any type parameters. */
export function readSignature(tokens: readonly Token[], file: File) {
  const [list, ...after] = tokens[0]?.text === '[' ? tokens.slice(1) : tokens;
  const rest = after[0]?.text === '(' ? after.slice(1) : readType(after, file).rest;
  const results = after[0]?.text === '(' ? after[0].inside : after.slice(0, after.length - rest.length);
  const parameters = parametersIn(list?.inside, file);
  const returned = parametersIn(results, file);
  return { type: { kind: 'function', parameters, results: returned } satisfies Type, rest };
}

const startsWithName = ([first, second]: readonly Token[]): boolean =>
  isName(first) && second !== undefined && second.text !== '.' && !/^["`]/.test(second.text);

/** A parameter without a name is called `_`. In `a, b int`, both have the type. */
export function parametersIn(tokens: readonly Token[] | undefined, file: File): Name[] {
  const parts = split(tokens, ',', '\n');
  const areNamed = parts.some(startsWithName);
  return parts.map((part, at) => {
    const written = areNamed ? (parts.slice(at).find(startsWithName)?.slice(1) ?? []) : part;
    const name = areNamed ? part[0]!.text : '_';
    const text = `${areNamed ? name : ''} ${textOf(written, file)}`.trim();
    return { name, kind: 'variable', type: readType(written, file).type, text };
  });
}

/** Reads `a, b` at the start of `tokens`. */
export function readNames(tokens: readonly Token[]): { names: string[]; rest: readonly Token[] } {
  let count = 1;
  while (tokens[count]?.text === ',') count += 2;
  const names = tokens.slice(0, count).filter(isName);
  return { names: names.map(({ text }) => text), rest: tokens.slice(count) };
}

function membersIn(line: readonly Token[], of: 'struct' | 'interface', file: File): Name[] {
  const { doc, text: first } = line[0]!;
  if (of === 'interface' && indexOf(line, '(') === 1) {
    const { type } = readSignature(line.slice(1), file);
    return [{ name: first, kind: 'method', type, text: `func ${textOf(line, file)}`, doc }];
  }
  if (!startsWithName(line)) {
    const { type } = readType(line, file);
    const text = textOf(line, file);
    return type?.kind === 'named' ? [{ name: type.name, kind: 'field', type, text, doc, embedded: true }] : [];
  }
  const { names, rest } = readNames(line);
  const { type, rest: tag } = readType(rest, file);
  const written = textOf(rest.slice(0, rest.length - tag.length), file);
  return names.map((name) => ({ name, kind: 'field', type, text: `${name} ${written}`, doc }));
}
