/** Type-checks learner code strictly, with the contract importable as './<slug>', and no DOM. */
import ts from 'typescript';
import { sandboxGlobals } from '#contract/language/sandbox-globals.ts';

const shared: ts.CompilerOptions = {
  target: ts.ScriptTarget.ESNext,
  lib: ['lib.es2024.d.ts'],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  types: [],
};

/** The standard library's files, parsed once per process. */
const library = new Map<string, ts.SourceFile | undefined>();

/**
 * Returns one line per problem: "file(line): message". TypeScript is fully checked, and JavaScript only against its
 * JSDoc.
 */
export function typeProblems(slug: string, contract: string, files: readonly (readonly [string, string])[]): string[] {
  const isJavaScript = ([name]: readonly [string, string]) => name.endsWith('.js');
  const typed = files.filter((file) => !isJavaScript(file));
  // Plain JavaScript without annotations has nothing that could be checked against.
  const annotated = files.filter((file) => isJavaScript(file) && file[1].includes('@import'));
  return [
    ...check(slug, contract, typed, shared),
    ...check(slug, contract, annotated, { ...shared, allowJs: true, checkJs: true, noImplicitAny: false }),
  ];
}

/**
 * Each file is an isolated module, so one program can check them all. That saves time, because reading the standard
 * library is the slowest part.
 */
function check(
  slug: string,
  contract: string,
  files: readonly (readonly [string, string])[],
  options: ts.CompilerOptions,
): string[] {
  const pathOf = (name: string) => `/kata/${name.replaceAll('/', '-')}`;
  const names = new Map(files.map(([name]) => [pathOf(name), name]));
  const virtual = new Map([
    ...files.map(([name, text]) => [pathOf(name), text] as const),
    [`/kata/${slug}.d.ts`, contract],
    ['/kata/globals.d.ts', sandboxGlobals],
  ]);
  const host = ts.createCompilerHost(options);
  const fromDisk = { fileExists: host.fileExists, readFile: host.readFile };
  host.fileExists = (file) => virtual.has(file) || fromDisk.fileExists(file);
  host.directoryExists = (folder) => folder === '/kata' || ts.sys.directoryExists(folder);
  host.readFile = (file) => virtual.get(file) ?? fromDisk.readFile(file);
  const getSourceFile = host.getSourceFile;
  host.getSourceFile = (file, ...rest) => {
    const known = virtual.get(file);
    if (known !== undefined) return ts.createSourceFile(file, known, ts.ScriptTarget.ESNext);
    if (!library.has(file)) library.set(file, getSourceFile(file, ...rest));
    return library.get(file);
  };
  const program = ts.createProgram([...names.keys(), '/kata/globals.d.ts'], options, host);
  return ts.getPreEmitDiagnostics(program).map((problem) => {
    const path = problem.file?.fileName ?? '';
    const line = problem.file?.getLineAndCharacterOfPosition(problem.start ?? 0).line ?? 0;
    return `${names.get(path) ?? path}(${line + 1}): ${ts.flattenDiagnosticMessageText(problem.messageText, ' ')}`;
  });
}
