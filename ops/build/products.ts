/** Build products: the Prisma client, the rule texts and the site. Each is rebuilt when its inputs change. */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { hashInputs } from './input-hash.ts';
import { root } from './root.ts';

export interface Product {
  /** As in "Building the site". */
  doing: string;
  /** Where the hash of the inputs is noted once the product is complete. */
  stamp: string;
  /** Whole folders, so that a new import cannot escape. package.json says where `#room/…` leads. */
  inputs: string[];
  module: string;
  arguments: string[];
  /** In addition, the module gets the hash of the inputs as INPUTS_HASH. */
  env: Record<string, string>;
}

export const prismaClient: Product = {
  doing: 'Generating the database client',
  stamp: 'prisma/generated/.inputs',
  inputs: ['prisma/schema.prisma', 'prisma.config.ts', 'node_modules/prisma/package.json'],
  module: 'node_modules/prisma/build/index.js',
  arguments: ['generate', '--no-hints'],
  // `generate` needs no schema engine, but unless it is given a path it downloads one from a host that may be
  // unreachable.
  env: { PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: '1', PRISMA_HIDE_UPDATE_MESSAGE: '1' },
};

/** What the site may say of the rules without importing a suite. */
export const ruleWords: Product = {
  doing: 'Collecting rule descriptions',
  stamp: 'content/generated/.inputs',
  inputs: ['content', 'contract', 'grader/check', 'grader/kit', 'grader/sim', 'ops/build', 'package.json'],
  module: 'ops/build/write-rules.ts',
  arguments: [],
  env: {},
};

/**
 * Next derives the id of a server action from this salt, the file and the function's name. With one salt for all, every
 * build of the same sources has the same ids, and a form from one machine can be submitted to another. The salt is no
 * secret: a running site encrypts with its installation's own key (ops/server/settings.ts), and a build encrypts
 * nothing. Next requires 32 bytes in base64.
 */
export const actionSalt = Buffer.from('the same for all, and no secret.').toString('base64');

/** `distDir` as next.config.mjs reads it. */
export const site = (distDir = process.env.NEXT_DIST_DIR ?? '.next'): Product => ({
  doing: 'Building the site',
  stamp: `${distDir}/inputs`,
  inputs: [
    ...['app', 'content', 'contract', 'domain', 'grader', 'ops/build', 'prisma', 'public', 'instrumentation-client.ts'],
    ...['next.config.mjs', 'postcss.config.mjs', 'tsconfig.json', 'package.json', 'package-lock.json'],
  ],
  module: 'ops/build/build-site.ts',
  arguments: [],
  env: {
    NEXT_DIST_DIR: distDir,
    NEXT_TELEMETRY_DISABLED: '1',
    NODE_ENV: 'production',
    NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: actionSalt,
  },
});

/** Generates the files that the rest of the repository imports or reads like source. */
export async function ensureGenerated(log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  for (const product of [prismaClient, ruleWords]) await ensure(product, log, signal);
}

/**
 * Builds the product if its inputs have changed since the last complete build. Logs only the time. On failure, throws
 * an OperatorError with the tool's output. `signal` aborts it.
 */
export async function ensure(product: Product, log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  const stamp = join(root, product.stamp);
  const hash = hashInputs(root, product.inputs);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return;
  log(`${product.doing} …`);
  const began = performance.now();
  const seconds = () => `${((performance.now() - began) / 1000).toFixed(1)} s`;
  const ticking = setInterval(() => log(`  … ${seconds()}`), 10_000);
  rmSync(stamp, { force: true });
  const { code, output } = await runTool(
    [join(root, product.module), ...product.arguments],
    { ...product.env, INPUTS_HASH: hash },
    signal,
  );
  clearInterval(ticking);
  if (code !== 0) throw new OperatorError(`${product.doing.toLowerCase()} failed after ${seconds()}:\n${output}`);
  mkdirSync(dirname(stamp), { recursive: true });
  writeFileSync(stamp, hash);
  log(`  took ${seconds()}.`);
}

function runTool(
  args: string[],
  env: Record<string, string>,
  signal: AbortSignal | undefined,
): Promise<{ code: number | null; output: string }> {
  return new Promise((resolve, reject) => {
    const tool = spawn(process.execPath, args, {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      signal,
    });
    let output = '';
    for (const stream of [tool.stdout, tool.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output += text));
    tool.once('error', reject);
    tool.once('close', (code) => resolve({ code, output }));
  });
}
