/**
 * The checks that read the code without running it. Oxlint and Oxfmt take a sixth of the CPU time of ESLint and
 * Prettier. Ruff and basedpyright come from npm, so the checks need no Python.
 */
import type { Run } from './test-runs.ts';
import { scriptStep, type TestStep, toolStep } from './test-step.ts';

const folders = ['app', 'content', 'contract', 'e2e', 'grader', 'ops', 'prisma', 'domain', 'worker'];

export const goCheck: TestStep = scriptStep('gofmt and go vet', 'ops/checks/check-go.ts');

/** These read nothing that a build writes, so they need not wait for one. */
export const earlyChecks: readonly TestStep[] = [
  toolStep('format', 'oxfmt', '--check'),
  scriptStep('Python’s types, lint and format', 'ops/checks/check-python.ts'),
];

export const staticChecks: Record<Run, TestStep[]> = {
  quick: [...earlyChecks, toolStep('types and lint', 'oxlint')],
  slow: [
    scriptStep('import rules', 'ops/checks/imports/check-imports.ts', ...folders, 'instrumentation-client.ts'),
    toolStep('unused code', 'knip', '--no-config-hints'),
    goCheck,
  ],
};
