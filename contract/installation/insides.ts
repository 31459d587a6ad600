/** We rely on parts of some projects that they may change without notice. The page below says how to raise each. */
const insidesPage = 'docs/develop/dependencies.md';

/**
 * The versions that our code was checked against. These repeat package.json on purpose, so that no upgrade passes
 * unnoticed. Go's is in grader/sandbox/go/toolchain/hooks.ts.
 */
export const checkedVersions = {
  // A major version of Node.js keeps one V8, apart from patches.
  V8: '13.6',
  '@playwright/test': '1.66.1',
  '@prisma/adapter-pg': '7.10.1',
  '@prisma/client': '7.10.1',
  '@prisma/schema-engine-wasm': '7.10.0-4.0edf323efd1d98336f3f0a68684b56f689b900d3',
  'browser-basedpyright': '1.39.4',
  'isolated-vm': '7.0.2',
  'monaco-editor': '0.58.0',
  'monaco-vim': '0.4.4',
  next: '16.5.3',
  'next-auth': '4.24.15',
  'node-zookeeper-client': '1.1.3',
  'pg-pool': '3.14.0',
  pyodide: '314.0.8',
};
export type CheckedProject = keyof typeof checkedVersions;

/** What a check says if a project's insides are not as we know them. */
export const mismatch = (project: string, expected: string, found: string): string =>
  `This code relies on the insides of ${project}: it expected ${expected}, but found ${found}. See ${insidesPage}.`;

/** Throws unless `found` is the checked version, or that version with further parts. */
export function requireCheckedVersion(project: CheckedProject, found: string): void {
  const checked = checkedVersions[project];
  if (!`${found}.`.startsWith(`${checked}.`)) throw new Error(mismatch(project, `version ${checked}`, found));
}
