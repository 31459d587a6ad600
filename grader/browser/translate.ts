/**
 * Turns a source into a function's body, and keeps every line in its place. The judge uses esbuild for this, which is
 * too large for a page. Sucrase removes types but checks little, so acorn then reads the result as a module.
 *
 * Two results differ from esbuild's: the `name` of a class that shadows another, and TypeScript in which only a type or
 * modifier, and no semicolon, stands before a line's opening bracket.
 */
import { parse, type Comment, type ModuleDeclaration, type Node, type Statement, type ClassBody } from 'acorn';
import { simple as walk } from 'acorn-walk';
import { transform } from 'sucrase';
import { absentGlobals } from '../sandbox/absent-globals.ts';

export interface Translation {
  /** Has no comments, because a word in one must not make the module count as promising. */
  body: string;
  /** The local name of each export. */
  locals: Map<string, string>;
  /** False if the judge may play it differently. */
  isCertain: boolean;
}

/** Sucrase drops a namespace, with all the code in it. */
const namespace = /(?<!\bdeclare\s+)\b(?:namespace|module)[ \t]+[\p{ID_Continue}$.]+\s*\{/u;
/** Only esbuild works out a member that is no plain literal, and inlines a constant enum. */
const foldedEnum = /\bconst\s+enum\b|\benum\s+\S+\s*\{[^}]*=\s*[^\s\d'"]/;
/** The judge's zone is UTC and its language English, but a worker has the learner's. */
const local = /\bDate\b(?!\.now\b)|\btoLocale|\blocaleCompare\b/;
/** Engines, parsers and editors disagree on whether these end a line or begin a comment. */
const ambiguous = /[\u2028\u2029]|\r(?!\n)|<!--/;

/** Throws a SyntaxError for a source that is malformed, imports something, or needs the judge's own parser. */
export function translate(source: string, loader: 'js' | 'ts'): Translation {
  if (loader === 'ts' && namespace.test(source)) refuse('Namespaces work only on the server');
  const code =
    loader === 'ts' ? transform(source, { transforms: ['typescript'], disableESTransforms: true }).code : source;
  const comments: Comment[] = [];
  const program = parse(code, { ecmaVersion: 2024, sourceType: 'module', onComment: comments });

  const units = code.split('');
  const overwrite = ({ start, end }: Pick<Node, 'start' | 'end'>, text = ''): void => {
    for (let at = start; at < end; at++) if (units[at] !== '\n') units[at] = text[at - start] ?? ' ';
  };
  for (const comment of comments) overwrite(comment);
  for (const statement of program.body) {
    if (statement.type === 'ExportNamedDeclaration' && !statement.source)
      overwrite({ start: statement.start, end: statement.declaration?.start ?? statement.end }, ';');
    else if (statement.type === 'ExportDefaultDeclaration') {
      const isNamed = 'id' in statement.declaration && statement.declaration.id;
      overwrite({ start: statement.start, end: statement.declaration.start }, isNamed ? ';' : ';0,');
    } else if ('source' in statement) refuseImport();
  }

  const bound = new Set<string>();
  const asked: (Node & { name: string })[] = [];
  walk(program, {
    ClassBody: (node) => (units[node.start] += loader === 'ts' ? parameterFields(node, code, source) : ''),
    ImportExpression: refuseImport,
    Pattern: (node) => node.type === 'Identifier' && bound.add(node.name),
    UnaryExpression({ operator, argument }) {
      if (operator === 'typeof' && argument.type === 'Identifier' && Object.hasOwn(absentGlobals, argument.name))
        asked.push(argument);
    },
  });
  // `typeof setTimeout` must not throw, so it asks about a name that does not exist. If the source also has a variable
  // of that name, only an analysis of its scopes could tell which one it means.
  const free = asked.filter(({ name }) => !bound.has(name));
  for (const node of free) overwrite(node, '$'.repeat(node.name.length));

  const body = units.join('');
  const isCertain =
    free.length === asked.length && !local.test(body) && !ambiguous.test(source) && !foldedEnum.test(source);
  return { body, locals: new Map(program.body.flatMap(exportsOf)), isCertain };
}

/** Pairs of an exported and a local name. It overlooks destructuring, so the server runs such a source. */
function exportsOf(statement: Statement | ModuleDeclaration): [string, string][] {
  if (statement.type !== 'ExportNamedDeclaration') return [];
  const { declaration, specifiers } = statement;
  const declared =
    declaration?.type === 'VariableDeclaration' ? declaration.declarations : declaration && [declaration];
  return (declared?.map(({ id }) => ({ exported: id, local: id })) ?? specifiers).flatMap(({ exported, local }) =>
    exported.type === 'Identifier' && local.type === 'Identifier' ? [[exported.name, local.name]] : [],
  );
}

const refuseImport = (): never => refuse('Modules cannot be imported');

function refuse(message: string): never {
  throw new SyntaxError(message);
}

/**
 * The declarations that Sucrase left out of a class; `code` is its translation of `source`. For `constructor(private
 * id)`, esbuild declares `id` before all other fields, but Sucrase only assigns it, which would reorder the keys.
 */
function parameterFields({ body }: ClassBody, code: string, source: string): string {
  const statements = body.flatMap((member) =>
    member.type === 'MethodDefinition' && member.kind === 'constructor' ? member.value.body.body : [],
  );
  // Sucrase writes each assignment right after a semicolon.
  const names = statements.flatMap(
    ({ start, end }) => /^;this\.(\w+) = \1;$/.exec(code.slice(start - 1, end))?.[1] ?? [],
  );
  return names
    .filter((name) => new RegExp(`\\b(?:public|protected|private|readonly|override)\\s+${name}\\b`).test(source))
    .map((name) => `${name};`)
    .join('');
}
