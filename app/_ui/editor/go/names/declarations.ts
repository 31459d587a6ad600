/** Reads what a Go file declares at its top level. */
import { indexOf, isName, split, statementsOf, treeOf, type Token } from './token-tree.ts';
import { parametersIn, readNames, readSignature, readType, textOf, type File, type Name } from './types.ts';

export interface Package extends File {
  /** What an import calls it. */
  path: string;
  doc?: string;
  tree: Token[];
  names: Map<string, Name>;
  /** By the name of their receiver's type. */
  methods: Map<string, Name[]>;
}

/** Gives the types of a list of values, if it can tell. */
export type Infer = (values: readonly Token[]) => readonly Name['type'][];

/** `math/rand/v2` is `rand`. */
const packageNameOf = (path: string): string => /([^/]*)(\/v\d+)?$/.exec(path)![1]!;

/** The lines of `keyword (…)`, or the one line without brackets. */
const specsOf = ([keyword, ...rest]: readonly Token[]): Token[][] =>
  rest[0]?.text === '('
    ? statementsOf(rest[0].inside)
    : rest[0]
      ? [rest.with(0, { ...rest[0], doc: keyword!.doc })]
      : [];

export function readPackage(path: string, source: string): Package {
  const tree = treeOf(source);
  const statements = statementsOf(tree);
  const imports = new Map(
    statements
      .filter(([first]) => first!.text === 'import')
      .flatMap(specsOf)
      .map((spec) => {
        const name = packageNameOf(spec.at(-1)!.text.slice(1, -1));
        return [spec.length > 1 ? spec[0]!.text : name, name];
      }),
  );
  const home = packageNameOf(path);
  const doc = tree[0]?.doc;
  const read: Package = { path, source, home, imports, doc, tree, names: new Map(), methods: new Map() };
  for (const statement of statements) {
    if (statement[0]!.text === 'func') addFunction(statement, read);
    else for (const name of declaredBy(statement, read, () => [])) read.names.set(name.name, name);
  }
  return read;
}

/** Splits a function's declaration. `signature` runs from its parameters to the end of `tokens`. */
export function partsOfFunction([, ...tokens]: readonly Token[], file: File) {
  const [receiver] = tokens[0]?.text === '(' ? parametersIn(tokens[0].inside, file) : [];
  const [name, ...signature] = tokens.slice(receiver ? 1 : 0);
  return { receiver, name, signature };
}

function addFunction(statement: readonly Token[], into: Package): void {
  const { receiver, name, signature } = partsOfFunction(statement, into);
  if (!isName(name)) return;
  const { type, rest } = readSignature(signature, into);
  const text = textOf(statement.slice(0, statement.length - rest.length), into);
  const declared = { name: name.text, type, text, doc: statement[0]!.doc };
  if (!receiver) return void into.names.set(name.text, { ...declared, kind: 'function' });
  if (receiver.type?.kind !== 'named') return;
  const owner = receiver.type.name;
  into.methods.set(owner, [...(into.methods.get(owner) ?? []), { ...declared, kind: 'method' }]);
}

/** The names that a `type`, `var` or `const` statement declares. Any other statement declares none. */
export function declaredBy(statement: readonly Token[], file: File, infer: Infer): Name[] {
  const { text: keyword, doc: groupDoc } = statement[0]!;
  if (keyword === 'type') return specsOf(statement).map((spec) => typeIn(spec, file));
  if (keyword !== 'var' && keyword !== 'const') return [];
  /** A constant without a value repeats the type of the one above it. */
  let written: readonly Token[] = [];
  return specsOf(statement).flatMap((spec) => {
    const { names, rest } = readNames(spec);
    const equals = indexOf(rest, '=');
    if (rest.length > 0) written = equals < 0 ? rest : rest.slice(0, equals);
    const values = equals < 0 ? [] : rest.slice(equals + 1);
    const stated = readType(written, file).type;
    const inferred = infer(values);
    const valueOf = (at: number) => textOf(split(values, ',')[at] ?? [], file);
    return names.map((name, at): Name => {
      const isShown = keyword === 'const' && /^(?!iota$).{1,60}$/.test(valueOf(at));
      const text = `${keyword} ${name} ${textOf(written, file)}`.trim() + (isShown ? ` = ${valueOf(at)}` : '');
      const kind = keyword === 'var' ? 'variable' : 'constant';
      return { name, kind, type: stated ?? inferred[at], text, doc: spec[0]!.doc ?? groupDoc };
    });
  });
}

function typeIn(spec: readonly Token[], file: File): Name {
  const [name, next] = spec as [Token, Token?];
  const hasParameters = next?.text === '[' && isName(next.inside![0]) && next.inside!.length > 1;
  const { type } = readType(spec.slice(hasParameters || next?.text === '=' ? 2 : 1), file);
  return { name: name.text, kind: 'type', type, text: `type ${textOf(spec, file)}`, doc: name.doc, home: file.home };
}
