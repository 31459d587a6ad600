import type { OxlintConfig } from 'oxlint';

type Rules = NonNullable<OxlintConfig['rules']>;

const errors = (...names: string[]): Rules => Object.fromEntries(names.map((name) => [name, 'error']));

/** A replay may depend only on its seed, so the judge's world has no clock, randomness, timers or locale. */
const worldOnly = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'crypto',
  'process',
  'Intl',
].map((name) => ({ name, message: 'The world is replayed from its seed: take time and chance from it.' }));

const replayable: Rules = {
  'no-restricted-globals': ['error', ...worldOnly],
  'no-restricted-properties': [
    'error',
    { object: 'Math', property: 'random', message: 'Draw from the seeded generator (grader/sim/random.ts).' },
    { property: 'localeCompare', message: 'Differs between machines: compare with < and >.' },
    { property: 'toLocaleString', message: 'Differs between machines.' },
  ],
  'dojo/seeded-order': 'error',
  'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: true }],
};

const tests = ['**/*.test.{ts,tsx}', '**/testing/**', 'e2e/**'];

/** What may name the tables of domain/work from outside. */
const besideWork = [
  'domain/erasure/**',
  // Upgrades, and the planner's statistics.
  'prisma/upgrade/**',
  'ops/server/installation/finish-upgrade.ts',
  'prisma/queue/statistics.ts',
  // Like tests, benchmarks count rows for themselves, and some run against an earlier commit.
  'ops/benchmarks/**',
];

export default {
  // TypeScript's own errors are reported too, from the program that the rules need anyway.
  options: { typeAware: true, typeCheck: true },
  plugins: ['typescript', 'react'],
  jsPlugins: ['./ops/checks/lint-rules.ts'],
  categories: { correctness: 'off' },
  ignorePatterns: [
    'grader/sandbox/hostile/**',
    // Written the way learners write, each in a style of its own.
    'content/katas/*/{solutions,cheats}/**',
    'content/folder-files/counter/solutions/**',
    'ops/benchmarks/judge/replicated-kv/solutions/**',
    'ops/benchmarks/judge/deep/**/*.js',
    'content/families/folder/testing/katas/*/{solutions,cheats}/**',
    'content/katas/*/starter.*',
    // Each needs the types of its own folder, so shipped.test.ts lints it.
    'content/katas/*/suite.ts',
  ],
  rules: {
    ...errors(
      'dojo/no-packing',
      'dojo/queue-tables',
      'dojo/shared-time-units',
      'no-array-constructor',
      'no-unused-expressions',
      'typescript/ban-ts-comment',
      'typescript/no-duplicate-enum-values',
      'typescript/no-empty-object-type',
      'typescript/no-explicit-any',
      'typescript/no-extra-non-null-assertion',
      'typescript/no-misused-new',
      'typescript/no-namespace',
      'typescript/no-non-null-asserted-optional-chain',
      'typescript/no-require-imports',
      'typescript/no-this-alias',
      'typescript/no-unnecessary-type-constraint',
      'typescript/no-unsafe-declaration-merging',
      'typescript/no-unsafe-function-type',
      'typescript/no-wrapper-object-types',
      'typescript/prefer-as-const',
      'typescript/prefer-namespace-keyword',
      'typescript/triple-slash-reference',
    ),
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
    // If the formatter prints something badly, reshape it: a builder, named constants or a table of tuples.
    'no-warning-comments': ['error', { terms: ['prettier-ignore', 'oxfmt-ignore'] }],
  },
  overrides: [
    {
      files: ['app/**/*.{ts,tsx}'],
      excludeFiles: ['app/_server/**'],
      rules: errors('react/rules-of-hooks', 'react/exhaustive-deps'),
    },
    {
      files: ['app/**/*.{ts,tsx}'],
      excludeFiles: ['app/_ui/controls/link.tsx'],
      rules: {
        'no-restricted-imports': [
          'error',
          { name: 'next/link', message: 'It prefetches: use app/_ui/controls/link.tsx.' },
        ],
      },
    },
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        ...errors(
          'no-control-regex',
          'no-fallthrough',
          'no-self-compare',
          'no-useless-escape',
          'no-var',
          'prefer-const',
          'prefer-rest-params',
          'prefer-spread',
          'typescript/await-thenable',
          'typescript/consistent-type-imports',
          'typescript/no-floating-promises',
          // `import { type X }` still loads the module, which can pull server code into a browser bundle.
          'typescript/no-import-type-side-effects',
          'typescript/only-throw-error',
        ),
        eqeqeq: ['error', 'always', { null: 'ignore' }],
        'no-constant-condition': ['error', { checkLoops: 'none' }],
        'no-empty': ['error', { allowEmptyCatch: true }],
        'typescript/no-misused-promises': ['error', { checksVoidReturn: { attributes: false, arguments: false } }],
        'typescript/return-await': ['error', 'error-handling-correctness-only'],
        'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      },
    },
    {
      // All code that must give the same result for the same seed.
      files: [
        'grader/{sim,check,kit}/**/*.ts',
        'content/{katas,families}/*/{suite,world}/**/*.ts',
        'content/{katas,folder-files}/*/suite.ts',
      ],
      // A suite's static checks run outside the isolate and replay nothing.
      excludeFiles: ['**/*.test.ts', '**/testing/**', 'content/katas/*/suite/static/**'],
      rules: replayable,
    },
    {
      files: ['**/*.{ts,tsx}'],
      excludeFiles: ['domain/work/**', ...tests, ...besideWork],
      rules: errors('dojo/work-tables'),
    },
    {
      files: ['domain/work/**'],
      excludeFiles: ['domain/work/access/**', ...tests],
      rules: errors('dojo/work-readers'),
    },
    { files: ['app/**'], excludeFiles: tests, rules: errors('dojo/site-readers') },
    { files: ['prisma/queue/**', 'ops/checks/lint-rules.ts'], rules: { 'dojo/queue-tables': 'off' } },
    { files: ['ops/**/*.ts'], excludeFiles: ['**/*.test.ts', '**/testing/**'], rules: errors('dojo/one-flag-parser') },
    // A folder's suite can import only the kit.
    { files: ['contract/time-units.ts', 'content/katas/*/suite.ts'], rules: { 'dojo/shared-time-units': 'off' } },
    { files: ['content/families/folder/shapes.d.ts'], rules: { 'typescript/no-explicit-any': 'off' } },
    {
      // Must be readable by a Node of any age.
      files: ['**/*.cjs'],
      rules: { 'typescript/no-require-imports': 'off', 'no-unused-vars': 'off' },
    },
  ],
} satisfies OxlintConfig;
