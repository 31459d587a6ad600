/**
 * The checks that read the code without running it. Oxlint and Oxfmt take a sixth of the CPU time of ESLint and
 * Prettier. Ruff and basedpyright come from npm, so the checks need no Python.
 */
import type { Run } from './test-runs.ts';
import { type Step, toolStep } from './test-step.ts';

const folders = ['app', 'content', 'contract', 'e2e', 'grader', 'ops', 'prisma', 'domain', 'worker'];

/** The checks make much short-lived garbage, and the collector's helper threads would only compete with other work. */
const thriftyHeap = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'];

const scriptStep = (name: string, file: string, ...args: string[]): Step => ({
  name,
  command: process.execPath,
  args: [...thriftyHeap, file, ...args],
});

export const goCheck: Step = scriptStep('gofmt and go vet', 'ops/checks/check-go.ts');

export const staticChecks: Record<Run, Step[]> = {
  quick: [
    toolStep('format', 'oxfmt', '--check'),
    toolStep('types and lint', 'oxlint'),
    scriptStep('Python’s types, lint and format', 'ops/checks/check-python.ts'),
  ],
  slow: [
    scriptStep('import rules', 'ops/checks/imports/check-imports.ts', ...folders, 'instrumentation-client.ts'),
    scriptStep('unused code', 'node_modules/.bin/knip', '--no-config-hints'),
    goCheck,
  ],
};
