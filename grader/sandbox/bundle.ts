/** The judge's script: the realm and a suite in one bundle, with no trace of the machine that built it. */
import { createHash } from 'node:crypto';
import { dirname, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build as startBuild, type BuildOptions, type OutputFile, stop } from 'esbuild';
import { memoise } from './memoise.ts';

const building = new Set<Promise<unknown>>();

function build(options: BuildOptions & { write: false }): Promise<{ outputFiles: OutputFile[] }> {
  const result = startBuild(options);
  building.add(result);
  return result.finally(() => building.delete(result));
}

/** Ends the process that esbuild keeps for further bundles, and with it everything that it inherited from ours. */
export async function stopBundling(): Promise<void> {
  // A build that esbuild's end interrupts never settles, and every later job would wait for it.
  while (building.size > 0) await Promise.allSettled(building);
  await stop();
}

/** A folder kata's own code. Both are expressions. */
export interface AdmittedSuite {
  /** Hardens the suite's realm, and gives its entry function. */
  kit: string;
  /** The author's module. */
  code: string;
}

export interface JudgeScript {
  /** An expression: the realm's entry function. */
  code: string;
  /** An expression that hardens a submission's own realm in a warm isolate. It holds nothing of the suite. */
  ownRealm: string;
  /** For a folder kata: its author's code, which gets an isolate of its own. */
  suite?: AdmittedSuite;
  /** The suite's version: the first 12 hex digits of the SHA-256 of all this. */
  hash: string;
  /** For a folder kata: the whole digest. Its author could search for a suite with another kata's 12 digits. */
  digest?: string;
}

const sandboxFolder = dirname(fileURLToPath(import.meta.url));

/**
 * Bundles the realm with the suite in `suiteFile` and perhaps a facade (both absolute), once per process. The same
 * sources give the same bytes anywhere.
 */
export const bundleJudge = (suiteFile: string, facadeFile = ''): Promise<JudgeScript> =>
  bundled(`${suiteFile}\n${facadeFile}`);

const bundled = memoise((files) => bundle(...(files.split('\n') as [string, string])));

/** Bundles one of the sandbox's own modules into an expression whose value is its default export. */
export const bundleExpression = (specifier: string): Promise<string> =>
  bundledExpression(`export { default } from ${JSON.stringify(specifier)};`);

/** Bundles one of the sandbox's own programs for child/start.cjs, once per process. */
export const bundleChild = memoise(async (file) => {
  const banner = { js: '"use strict";' };
  return (await bundleForNode(file, { format: 'cjs', define: { 'import.meta.url': 'ownUrl' }, banner })).contents;
});

/** A module's version: the hash of its code and of our modules that it imports. Computed once per process. */
export const hashModule = memoise(async (file) =>
  hashOf((await bundleForNode(file, { format: 'esm', minifyWhitespace: true, legalComments: 'none' })).text),
);

/** Packages stay outside the bundle. */
async function bundleForNode(file: string, options: BuildOptions): Promise<OutputFile> {
  const result = await build({
    ...options,
    entryPoints: [file],
    absWorkingDir: sandboxFolder,
    bundle: true,
    packages: 'external',
    platform: 'node',
    write: false,
    target: 'es2024',
    tsconfigRaw: '{}',
    logLevel: 'silent',
  });
  return result.outputFiles[0]!;
}

const hashOf = (code: string): string => createHash('sha256').update(code).digest('hex').slice(0, 12);

const specifierOf = (file: string): string => JSON.stringify(`./${relative(sandboxFolder, file).split(sep).join('/')}`);

async function bundle(suiteFile: string, facadeFile: string): Promise<JudgeScript> {
  const [code, ownRealm] = await Promise.all([
    // The suite is evaluated first, before the realm is hardened.
    expressionOf(`import suite from ${specifierOf(suiteFile)};
${facadeFile ? `import facade from ${specifierOf(facadeFile)};` : 'const facade = undefined;'}
import { openRealm } from './realm/main.ts';
export default openRealm(suite, facade);`),
    bundleOwnRealm(),
  ]);
  return { code, ownRealm, hash: hashOf(code + ownRealm) };
}

export const bundleOwnRealm = (): Promise<string> =>
  bundledExpression(`import { openOwnRealm } from './realm/own-realm.ts';
export default openOwnRealm();`);

/** The judge's side of every folder kata: a function from a description and checks to the realm's entry function. */
export const bundleFolderJudge = (suiteFile: string, facadeFile: string): Promise<string> =>
  bundledExpression(`import suiteOf from ${specifierOf(suiteFile)};
import facadeOf from ${specifierOf(facadeFile)};
import { openRealm } from './realm/main.ts';
export default (description, checks) => openRealm(suiteOf(description, checks), facadeOf(description));`);

/** What a suite's own isolate runs before the suite. */
export const bundleKit = (kitFile: string): Promise<string> =>
  bundledExpression(`import kit from ${specifierOf(kitFile)};
import { openSuiteRealm } from './realm/suite-realm.ts';
export default openSuiteRealm(kit);`);

const bundledExpression = memoise((contents) => expressionOf(contents));

/** Bundles a module into an expression whose value is its default export. */
async function expressionOf(contents: string): Promise<string> {
  const result = await build({
    stdin: {
      contents,
      resolveDir: sandboxFolder,
      sourcefile: 'judge.ts',
      loader: 'ts',
    },
    absWorkingDir: sandboxFolder,
    bundle: true,
    write: false,
    format: 'iife',
    globalName: 'judge',
    banner: { js: '(()=>{"use strict";' },
    footer: { js: 'return judge.default})()' },
    minifyWhitespace: true,
    legalComments: 'none',
    target: 'es2024',
    tsconfigRaw: '{}',
    logLevel: 'silent',
  });
  return result.outputFiles[0]!.text;
}
