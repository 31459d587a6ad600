/** How to build the runner's files: its frame, its script, and scripts for each kata's public world. */
import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { BuildOptions } from 'esbuild';
import { steeringFile, worldFile } from '#contract/judge/runner.ts';
import { builtInsOf } from '#grader/browser/built-ins.ts';
import { root } from './root.ts';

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
    entryPoints: globSync('content/katas/*/world/{index,parts/*,steering/index}.ts', { cwd: root })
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

const isSteering = (path: string): boolean => path.endsWith('/steering/index.ts');

function nameOf(path: string): string {
  const [, kata, part] = /katas\/(.+)\/world\/(?:parts\/(.+)\.ts)?/.exec(path)!;
  return basename(isSteering(path) ? steeringFile(kata!) : worldFile(kata!, part), '.js');
}

function entryFor(path: string): string {
  if (!isSteering(path)) return `export { default } from './${path}';`;
  return `import world from './${join(path, '../../index.ts')}';
import steer from './${path}';
import { steered } from '#grader/kit/world/steering.ts';
export default { ...world, steering: (program, game) => steered(steer, program, game) };`;
}
