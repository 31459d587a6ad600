/** How to build the runner's files: its frame, its script, and one script for each kata's public world. */
import { globSync, existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { BuildOptions } from 'esbuild';
import { worldFile } from '../contract/runner.ts';
import { builtInsOf } from '../grader/browser/built-ins.ts';

const root = join(import.meta.dirname, '..');

/** `shared` says where the files go, and how they are named. */
export const runnerBuilds = (shared: BuildOptions): BuildOptions[] => [
  {
    ...shared,
    entryPoints: ['grader/browser/runner.ts', 'grader/browser/frame.html'],
    loader: { '.html': 'copy' },
    format: 'iife',
    banner: { js: '"use strict";' },
    define: { JUDGE_BUILT_INS: JSON.stringify(builtInsOf(runInNewContext('globalThis') as object)) },
  },
  {
    ...shared,
    entryPoints: globSync('content/katas/*/world/{index,parts/*}.ts', { cwd: root })
      .filter((path) => !path.endsWith('.test.ts'))
      .sort()
      .map((path) => ({ in: `world:${path}`, out: nameOf(path) })),
    // Each is an expression, like the judge's script. Names stay, because a program can print those of its environment.
    format: 'iife',
    globalName: 'world',
    banner: { js: '(()=>{"use strict";' },
    footer: { js: 'return world.default})()' },
    minify: false,
    minifyWhitespace: true,
    plugins: [
      {
        name: 'worlds',
        setup(bundler) {
          bundler.onResolve({ filter: /^world:/ }, ({ path }) => ({ path: path.split(':')[1], namespace: 'world' }));
          bundler.onLoad({ filter: /./, namespace: 'world' }, ({ path }) => ({
            contents: entryFor(path),
            resolveDir: root,
          }));
        },
      },
    ],
  },
];

function nameOf(path: string): string {
  const [, kata, part] = /katas\/(.+)\/world\/(?:index|parts\/(.+))\.ts$/.exec(path)!;
  return basename(worldFile(kata!, part), '.js');
}

function entryFor(world: string): string {
  const steering = join(world, '../steering/index.ts');
  if (!existsSync(join(root, steering))) return `export { default } from './${world}';`;
  return `import world from './${world}';
import steer from './${steering}';
import { steered } from './grader/kit/steering.ts';
export default { ...world, steering: (guest, game) => steered(steer, guest, game) };`;
}
