/** Build products: the Prisma client, the rule texts, our prose and the site. Each is rebuilt when its inputs change. */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { ensure, type Product } from './ensure.ts';
import { root } from './root.ts';
import { together } from './together.ts';

export { ensure, isUpToDate } from './ensure.ts';

export const prismaClient: Product = {
  doing: 'Generating the database client',
  stamp: 'prisma/generated/.inputs',
  inputs: ['prisma/schema.prisma', 'prisma.config.ts', 'node_modules/prisma/package.json'],
  prepare(scratch) {
    // Prisma empties and fills the folder `generated` beside its schema.
    const schema = join(scratch, 'schema.prisma');
    copyFileSync(join(root, 'prisma/schema.prisma'), schema);
    // It ends too soon to gain from optimised WebAssembly or from collecting garbage.
    const flags = ['--liftoff-only', '--min-semi-space-size=64', '--single-threaded-gc'];
    return [...flags, 'node_modules/prisma/build/index.js', 'generate', '--no-hints', '--schema', schema];
  },
  // `generate` needs no schema engine, but unless it is given a path it downloads one from a host that may be
  // unreachable.
  env: { PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: '1', PRISMA_HIDE_UPDATE_MESSAGE: '1' },
};

/** What the site may say of the rules without importing a suite. */
export const ruleWords: Product = {
  doing: 'Collecting rule descriptions',
  stamp: 'content/generated/.inputs',
  inputs: ['content', 'contract', 'grader/check', 'grader/kit', 'grader/sim', 'ops/build', 'package.json'],
  prepare(scratch) {
    requirePlainJson();
    return ['ops/build/write-rules.ts', join(scratch, 'generated')];
  },
  env: {},
};

/** An author's kata.json may have comments. Once we ship it, Node and browsers import it, and would only crash. */
function requirePlainJson(): void {
  const imports = readFileSync(join(root, 'content/shipped-folders.ts'), 'utf8');
  for (const [path] of imports.matchAll(/katas\/[\w-]+\/kata\.json/g)) {
    const text = readFileSync(join(root, 'content', path), 'utf8');
    try {
      JSON.parse(text);
    } catch (error) {
      throw new OperatorError(
        `content/${path} is shipped, so it must be plain JSON (${(error as Error).message}); remove any comments and trailing commas.`,
      );
    }
  }
}

/** The outages, the quiz, the glossary and the rubrics, which are written in YAML. */
export const texts: Product = {
  doing: 'Reading the texts',
  stamp: 'content/prose/generated/.inputs',
  inputs: ['content', 'contract', 'ops/build', 'package.json'],
  prepare: (scratch) => ['ops/build/write-texts.ts', join(scratch, 'generated')],
  env: {},
};

/**
 * Next derives the id of a server action from this salt, the file and the function's name. Builds of the same sources
 * share it, so a form from one machine can be submitted to another. Other sources get other ids, so an older tab cannot
 * call an action whose fields or answer have changed. The salt is no secret: a running site encrypts with its
 * installation's own key (ops/server/settings.ts), and a build encrypts nothing. Next requires 32 bytes in base64.
 */
export const actionSaltOf = (inputsHash: string): string => Buffer.from(inputsHash, 'hex').toString('base64');

/** `distDir` as next.config.mjs reads it. */
export const site = (distDir = process.env.NEXT_DIST_DIR ?? '.next'): Product => ({
  doing: 'Building the site',
  stamp: `${distDir}/inputs`,
  inputs: [
    'app',
    'content',
    'contract',
    'domain',
    'grader',
    'ops/build',
    'prisma',
    'public',
    'instrumentation-client.ts',
    'next.config.mjs',
    'postcss.config.mjs',
    'tsconfig.json',
    'package.json',
    'package-lock.json',
  ],
  prepare: () => ['ops/build/build-site.ts'],
  env: {
    NEXT_DIST_DIR: distDir,
    NEXT_TELEMETRY_DISABLED: '1',
    NODE_ENV: 'production',
  },
});

/** Generates the files that the rest of the repository imports or reads like source. */
export async function ensureGenerated(log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  await together(
    [prismaClient, ruleWords, texts].map((product) => (stopping) => ensure(product, log, stopping)),
    signal,
  );
}
