/**
 * The checks that read the code without running it. Oxlint and Oxfmt take a sixth of the CPU time of ESLint and
 * Prettier. Ruff and basedpyright come from npm, so the checks need no Python.
 */
import type { Run } from './test-runs.ts';
import { scriptStep, type TestStep, toolStep } from './test-step.ts';

const folders = ['app', 'content', 'contract', 'e2e', 'grader', 'ops', 'prisma', 'domain', 'worker'];

export const goCheck: TestStep = scriptStep('gofmt and go vet', 'ops/checks/check-go.ts');

export const staticChecks: Record<Run, TestStep[]> = {
  quick: [
    toolStep('format', 'oxfmt', '--check'),
    toolStep('types and lint', 'oxlint'),
    scriptStep('Python’s types, lint and format', 'ops/checks/check-python.ts'),
  ],
  slow: [
    scriptStep('import rules', 'ops/checks/imports/check-imports.ts', ...folders, 'instrumentation-client.ts'),
    toolStep('unused code', 'knip', '--no-config-hints'),
    goCheck,
  ],
};
