import reactHooks from 'eslint-plugin-react-hooks';
import tseslint from 'typescript-eslint';

/** A replay may depend only on its seed, so the judge's world has no clock, randomness, timers or locale. */
const worldOnly = [
  ...[
    'Date',
    'performance',
    'setTimeout',
    'setInterval',
    'setImmediate',
    'queueMicrotask',
    'crypto',
    'process',
    'Intl',
  ],
].map((name) => ({ name, message: 'The world is replayed from its seed: take time and chance from it.' }));

const replayable = {
  'no-restricted-globals': ['error', ...worldOnly],
  'no-restricted-properties': [
    'error',
    { object: 'Math', property: 'random', message: 'Draw from the seeded generator (grader/sim/random.ts).' },
    { property: 'localeCompare', message: 'Differs between machines: compare with < and >.' },
    { property: 'toLocaleString', message: 'Differs between machines.' },
  ],
  'no-restricted-syntax': [
    'error',
    { selector: 'ForInStatement', message: 'Its order depends on how the object came to be: iterate over a list.' },
    { selector: 'AwaitExpression', message: 'The world is synchronous: a microtask is an order nobody seeded.' },
  ],
  '@typescript-eslint/require-array-sort-compare': ['error', { ignoreStringArrays: true }],
};

export default tseslint.config(
  {
    ignores: [
      '.next*/**',
      '.data*/**',
      'prisma/generated/**',
      'content/generated/**',
      'next-env.d.ts',
      'grader/sandbox/hostile/**',
      // Written the way learners write, each in a style of its own.
      'content/{katas,examples}/*/solutions/**',
      'content/{katas,examples}/*/{starter,memory}.*',
    ],
  },
  ...tseslint.configs.recommended,
  // If Prettier prints something badly, reshape it: a builder, named constants or a table of tuples.
  { rules: { 'no-warning-comments': ['error', { terms: ['prettier-ignore'] }] } },
  {
    files: ['app/**/*.{ts,tsx}'],
    ignores: ['app/_server/**'],
    plugins: { 'react-hooks': reactHooks },
    rules: { 'react-hooks/rules-of-hooks': 'error', 'react-hooks/exhaustive-deps': 'error' },
  },
  {
    files: ['app/**/*.{ts,tsx}'],
    ignores: ['app/_ui/link.tsx'],
    rules: {
      'no-restricted-imports': ['error', { name: 'next/link', message: 'It prefetches: use app/_ui/link.tsx.' }],
    },
  },
  {
    files: ['**/*.{ts,tsx}'],
    // Without `lib`, the parser would declare thousands of the DOM's globals in every file, for rules to sift through.
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname, lib: [] } },
    rules: {
      '@typescript-eslint/no-floating-promises': 'error',
      '@typescript-eslint/no-misused-promises': [
        'error',
        { checksVoidReturn: { attributes: false, arguments: false } },
      ],
      '@typescript-eslint/await-thenable': 'error',
      '@typescript-eslint/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      '@typescript-eslint/consistent-type-imports': 'error',
      // `import { type X }` still loads the module, which can pull server code into a browser bundle.
      '@typescript-eslint/no-import-type-side-effects': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      '@typescript-eslint/only-throw-error': 'error',
      '@typescript-eslint/return-await': ['error', 'error-handling-correctness-only'],
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-constant-condition': ['error', { checkLoops: 'none' }],
      'no-control-regex': 'error',
      'no-empty': ['error', { allowEmptyCatch: true }],
      'no-fallthrough': 'error',
      'no-self-compare': 'error',
      'no-useless-escape': 'error',
    },
  },
  {
    // All code that must give the same result for the same seed.
    files: ['grader/{sim,check,kit}/**/*.ts', 'content/{katas,families,examples}/*/{suite,world}/**/*.ts'],
    // A suite's static checks run outside the isolate and replay nothing.
    ignores: ['**/*.test.ts', '**/testing/**', 'content/katas/*/suite/static/**'],
    rules: replayable,
  },
  {
    // Must be readable by a Node of any age.
    files: ['**/*.cjs'],
    rules: {
      '@typescript-eslint/no-require-imports': 'off',
      'no-var': 'off',
      'prefer-const': 'off',
      '@typescript-eslint/no-unused-vars': 'off',
    },
  },
);
