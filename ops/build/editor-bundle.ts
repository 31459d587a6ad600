/**
 * Bundles Monaco, the languages' scripts and the workers with esbuild. They need nothing of Next, which would spend
 * more CPU time on them than on the rest of the site. No file imports another, so a page can fetch each ahead, and
 * retry it, by itself.
 */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build, context, stop, type BuildOptions, type OutputFile } from 'esbuild';
import { leastVersions } from '#contract/site/browsers.ts';
import { requireMonacoFile } from './monaco-file.ts';
import { pyrightWorkerFile, readPyrightWorker } from './pyright-worker.ts';
import { root } from './root.ts';
import { runnerBuilds } from './runner-bundle.ts';

const source = (name: string): string => join(root, 'app/_ui/editor', name);

/**
 * Next serves `nextFolder`'s static files at /_next/static, where app/_ui/editor/files/editor-files.ts expects these.
 */
const optionsFor = (nextFolder: string): BuildOptions => ({
  absWorkingDir: root,
  outdir: join(nextFolder, 'static/editor'),
  bundle: true,
  format: 'esm',
  target: Object.entries(leastVersions).map(([browser, version]) => browser + version),
  // Escaped letters would hide a sentence from ops/checks/bundle-secrets.ts.
  charset: 'utf8',
  loader: { '.ttf': 'file', '.wasm': 'file' },
  logLevel: 'warning',
  // monaco-vim's browser build bundles parts of an older Monaco, and its ES module uses paths that Monaco no longer
  // exports.
  alias: {
    'monaco-vim': './node_modules/monaco-vim/dist/index.mjs',
    'monaco-editor/esm/vs/editor/editor.api': 'monaco-editor/editor/editor.api.js',
    'monaco-editor/esm/vs/editor/common/commands/shiftCommand': 'monaco-editor/editor/common/commands/shiftCommand.js',
  },
  plugins: [
    {
      // The replacement explains why.
      name: 'create-worker',
      setup(bundler) {
        // A filter that matches nothing would silently keep the original.
        requireMonacoFile('esm/vs/internal/common/workers.js');
        bundler.onResolve({ filter: /\/internal\/common\/workers\.js$/ }, () => ({
          path: source('monaco/create-worker.ts'),
        }));
      },
    },
    {
      // Python's tokenizer imports all of Monaco for one constant, in a rule that python/syntax.ts replaces.
      name: 'tokenizer-alone',
      setup(bundler) {
        bundler.onResolve({ filter: /\/editor\.api\.js$/ }, ({ importer, path }) =>
          /definitions.python.python\.js$/.test(importer) ? { path, namespace: 'tokenizer-alone' } : null,
        );
        bundler.onLoad({ filter: /./, namespace: 'tokenizer-alone' }, () => ({
          contents: 'export const languages = { IndentAction: {} };',
        }));
      },
    },
  ],
});

const scripts = ['bundle.ts', 'python/python.ts', 'go/go.ts'].map(source);
/** Not the editor's, but it too must stand alone, because it runs in the pages of other builds. */
const olderTabScript = join(root, 'app/_ui/upgrade/older-tab.ts');
const workers = ['monaco/editor', 'typescript/prettier', 'python/ruff'].map((name) => source(`${name}.worker.ts`));

/** The packages' type checkers are ready to run, so they are copied instead of bundled. */
const copyCheckers = (options: BuildOptions): BuildOptions => ({
  ...options,
  entryPoints: {
    'pyright.worker': pyrightWorkerFile,
    'typescript.worker': requireMonacoFile('min/vs/assets/ts.worker-*.js'),
  },
  plugins: [
    {
      name: 'pyright-worker',
      setup: (bundler) =>
        bundler.onLoad({ filter: /pyright\.worker\.js$/ }, () => ({ contents: readPyrightWorker(), loader: 'copy' })),
    },
    {
      // Tells start-worker.ts that the script has loaded.
      name: 'greeting',
      setup: (bundler) =>
        bundler.onLoad({ filter: /\/ts\.worker-[\w-]+\.js$/ }, ({ path }) => ({
          contents: `${readFileSync(path, 'utf8')}\nself.postMessage('here');\n`,
          loader: 'copy',
        })),
    },
  ],
});
const namesAre = (names: string) => ({ 'process.env.NEXT_PUBLIC_EDITOR_FILES': JSON.stringify(names) });

/** JSON that maps each file's plain name to its name with the hash. */
export const namesOf = (files: readonly { path: string }[]): string =>
  JSON.stringify(Object.fromEntries(files.map(({ path }) => [basename(path).replace(/-\w+\./, '.'), basename(path)])));

/** Writes nothing, because Next needs the names first and then empties `distDir`. */
export async function bundleEditor(distDir: string): Promise<{ files: OutputFile[]; names: string }> {
  const options = { ...optionsFor(distDir), entryNames: '[name]-[hash]', minify: true, write: false } as const;
  const bundled = await build({ ...options, entryPoints: workers });
  const copied = await build({ ...copyCheckers(options), write: false });
  const workerFiles = [...bundled.outputFiles, ...copied.outputFiles];
  const define = namesAre(namesOf(workerFiles));
  const { outputFiles } = await build({ ...options, entryPoints: [...scripts, olderTabScript], define });
  const runner = await Promise.all(runnerBuilds(options).map((one) => build({ ...one, write: false })));
  const files = [...workerFiles, ...outputFiles, ...runner.flatMap((built) => built.outputFiles)];
  return { files, names: namesOf(files) };
}

/** For development: builds the files now and after every change. A page gets them when it is reloaded. */
export async function watchEditor(distDir = process.env.NEXT_DIST_DIR ?? '.next'): Promise<void> {
  const entryPoints = [...scripts, ...workers];
  const options = optionsFor(join(distDir, 'dev'));
  await build(copyCheckers(options));
  const editor = { ...options, entryPoints, entryNames: '[name]', assetNames: '[name]', define: namesAre('{}') };
  // While it watches, esbuild's own process would outlive this one.
  process.once('exit', () => void stop());
  for (const one of [editor, ...runnerBuilds(options)]) await (await context(one)).watch();
}
