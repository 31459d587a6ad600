/**
 * Checks types and lints, for `npm test`. It reports what `npm run types` and `npm run lint` report, but builds one
 * TypeScript program for both: the lint rules ask for the types that the check has just worked out.
 */
import { join } from 'node:path';
import { ESLint } from 'eslint';
import ts from 'typescript';

const root = join(import.meta.dirname, '..');

function readProgram(): ts.Program {
  const { config, error } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { fileNames, options, errors } = ts.parseJsonConfigFileContent(config, ts.sys, root, { incremental: false });
  const host = ts.createCompilerHost(options);
  // As tsc does, this skips comments that cannot affect a type.
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseForTypeErrors;
  const configFileParsingDiagnostics = error ? [error] : errors;
  return ts.createProgram({ rootNames: fileNames, options, host, configFileParsingDiagnostics });
}

const typeProblems = (program: ts.Program): string =>
  ts.formatDiagnostics(ts.getPreEmitDiagnostics(program), {
    getCurrentDirectory: () => root,
    getCanonicalFileName: (file) => file,
    getNewLine: () => '\n',
  });

/** Warnings count too. */
async function lintProblems(program: ts.Program): Promise<string> {
  const parserOptions = { projectService: false, programs: [program] };
  const overrideConfig = { files: ['**/*.{ts,tsx}'], languageOptions: { parserOptions } };
  const eslint = new ESLint({ cwd: root, overrideConfig });
  const results = await eslint.lintFiles('.');
  return (await eslint.loadFormatter('stylish')).format(results);
}

const program = readProgram();
for (const problemsOf of [typeProblems, lintProblems]) {
  const problems = (await problemsOf(program)).trim();
  if (problems === '') continue;
  console.log(problems);
  process.exitCode = 1;
}
