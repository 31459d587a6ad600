/**
 * The process that runs TypeScript's compiler on a hostile text. The compiler's host knows only the texts that it is
 * sent and the types of ECMAScript, all in memory. So no import or reference can read a file, or tell if one exists.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type TypeScript from 'typescript';
import type { HelperMessage } from '../processes/node-helper.ts';
import type { TypeProblem, TypeQuestion } from './type-process.ts';

/** A message can quote whole types. The parent shows less still. */
const messageUnitsMax = 2_000;

const compiler = process.argv[2]!;
// `import` would first scan its nine megabytes for exports.
const ts = createRequire(import.meta.url)(compiler) as typeof TypeScript;

const library = readdirSync(dirname(compiler))
  .filter((name) => /^lib\.(es|decorators)/.test(name))
  .map((name) => [`/lib/${name}`, readFileSync(join(dirname(compiler), name), 'utf8')] as const);

const hostWith = (texts: ReadonlyMap<string, string>): TypeScript.CompilerHost => ({
  fileExists: (path) => texts.has(path),
  readFile: (path) => texts.get(path),
  getSourceFile: (path, options) =>
    texts.has(path) ? ts.createSourceFile(path, texts.get(path)!, options) : undefined,
  writeFile: () => undefined,
  getDefaultLibFileName: () => '/lib/lib.esnext.d.ts',
  getCurrentDirectory: () => '/',
  getCanonicalFileName: (path) => path,
  useCaseSensitiveFileNames: () => true,
  getNewLine: () => '\n',
  jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
});

function findProblems({ files, compilerOptions, problemsMax }: TypeQuestion): TypeProblem[] {
  const { options } = ts.convertCompilerOptionsFromJson(compilerOptions, '/');
  const paths = files.map(([path]) => path);
  const program = ts.createProgram(paths, options, hostWith(new Map([...library, ...files])));
  const file = program.getSourceFile(paths[0]!)!;
  // As in tsc, types wait until the text parses.
  const misparsed = program.getSyntacticDiagnostics(file);
  const found = misparsed.length > 0 ? misparsed : program.getSemanticDiagnostics(file);
  return found.slice(0, problemsMax).map(({ start = 0, messageText }) => ({
    line: file.getLineAndCharacterOfPosition(start).line + 1,
    message: ts.flattenDiagnosticMessageText(messageText, '\n').slice(0, messageUnitsMax).replace(/\n +/g, ' '),
  }));
}

const send = (message: HelperMessage<TypeProblem[] | null>): void => void process.send!(message);

process.once('message', (question: TypeQuestion) => {
  try {
    send({ kind: 'answered', answer: findProblems(question), spent: true });
  } catch {
    send({ kind: 'answered', answer: null, spent: true });
  }
});
process.on('disconnect', () => process.exit());
send({ kind: 'ready', value: undefined });
