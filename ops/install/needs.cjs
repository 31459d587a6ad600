/** Which of package.json's libraries each command needs. needs.test.ts compares these lists with the code. */
'use strict';

/** @typedef {'judge' | 'author' | 'live' | 'site' | 'all'} Needs */

const toReadSolutions = ['@noble/hashes', 'es-module-lexer', 'esbuild', 'iconv-lite', 'jsonc-parser', 'node', 'zod'];

const judge = [
  ...toReadSolutions,
  '@astral-sh/ruff-wasm-web',
  'acorn',
  'acorn-walk',
  'isolated-vm',
  'libpg-query',
  'prettier',
  'pyodide',
  // A folder's steps.md says what the judge checks.
  'remark-gfm',
  'remark-parse',
  'unified',
  // A working folder's lesson prints its step.
  'hast-util-raw',
  'hast-util-sanitize',
  'hast-util-to-mdast',
  'html-tag-names',
  'mdast-util-to-hast',
  'remark-stringify',
  'vfile',
];

/** A learner's first verdict does not wait for the compiler that checks a suite's types. */
const author = [...judge, '@rgrove/parse-xml', 'github-slugger', 'image-size', 'katex', 'typescript'];

const serverClients = ['@redis/client', 'etcd3', 'node-zookeeper-client'];

/** `live` runs a solution with the servers' clients instead of a sandbox. */
const live = [...toReadSolutions, ...serverClients, 'pg'];

/** The site gets every other library, so a new one cannot be forgotten. */
const notForSite = [
  ...serverClients,
  '@playwright/test',
  '@seriousme/openapi-schema-validator',
  '@stryker-mutator/instrumenter',
  '@types/node-zookeeper-client',
  '@types/oidc-provider',
  'ajv',
  'ajv-formats',
  'axe-core',
  'basedpyright',
  'dependency-cruiser',
  'knip',
  'oidc-provider',
  'oxfmt',
  'oxlint',
  'oxlint-tsgolint',
  'sharp',
  'smtp-server',
  'vitest',
];

/**
 * Dependencies that these packages declare, but never load for us. The tests do without them too, which proves it.
 * @type {Record<string, RegExp>}
 */
const neverLoaded = {
  // We only generate a client: no other database, no `prisma dev` and no Studio.
  prisma: /^(mysql2|postgres)$/,
  '@prisma/dev': /^(@electric-sql\/|@prisma\/|find-my-way$)/,
  '@prisma/studio-core': /./,
  // Every supported platform has a native build.
  '@tailwindcss/oxide': /wasm32/,
  // Its worker is a finished bundle.
  'browser-basedpyright': /./,
};

/** @type {Record<string, Needs>} */
const needsByModule = {
  'content/testing/print-mutant.ts': 'judge',
  'ops/commands/example.ts': 'judge',
  'ops/commands/grade.ts': 'judge',
  'ops/commands/katas.ts': 'judge',
  'ops/commands/submit.ts': 'judge',
  'ops/commands/kata.ts': 'author',
  'ops/commands/live.ts': 'live',
  'ops/build/package.ts': 'site',
  'ops/commands/backup.ts': 'site',
  'ops/commands/doctor.ts': 'site',
  'ops/commands/import-text.ts': 'site',
  'ops/commands/mend-times.ts': 'site',
  'ops/commands/migrate.ts': 'site',
  'ops/commands/operator.ts': 'site',
  'ops/commands/regrade.ts': 'site',
  'ops/commands/seed-demo.ts': 'site',
  'ops/start.ts': 'site',
};

/**
 * Any other module is a contributor's, whose editor wants all the types anyway, or ops/build.ts. That prepares a
 * read-only folder, in which no later command could add a package.
 * @param {string} path from the project's root
 * @returns {Needs}
 */
const needsOf = (path) => needsByModule[path] ?? 'all';

/**
 * @param {Needs} needs
 * @param {string[]} all the names in package.json
 */
function librariesFor(needs, all) {
  switch (needs) {
    case 'judge':
      return all.filter((name) => judge.includes(name));
    case 'author':
      return all.filter((name) => author.includes(name));
    case 'live':
      return all.filter((name) => live.includes(name));
    case 'site':
      return all.filter((name) => !notForSite.includes(name));
    case 'all':
      return all;
    default:
      throw new Error('--install takes one of: judge, author, live, site, all.');
  }
}

module.exports = { librariesFor, needsByModule, needsOf, neverLoaded };
