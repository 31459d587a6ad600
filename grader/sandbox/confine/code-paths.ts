/** The paths of the code that the judge's children run. They may read nothing else. */
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
const sandbox = dirname(dirname(fileURLToPath(import.meta.url)));
const root = dirname(dirname(sandbox));

/** Node reads it to learn that our files are modules. */
export const packageFile = join(root, 'package.json');

/**
 * A sandbox process reads its own code, acorn, isolated-vm, and the files from which isolated-vm's loader chooses a
 * binary.
 */
export function sandboxCode(): string[] {
  const isolatedVm = dirname(require.resolve('isolated-vm'));
  const loader = dirname(createRequire(join(isolatedVm, 'package.json')).resolve('node-gyp-build'));
  const acorn = ['acorn', 'acorn-walk'].map((name) => dirname(require.resolve(`${name}/package.json`)));
  return [sandbox, ...acorn, isolatedVm, loader, packageFile, '/etc/alpine-release'];
}

/** Our own code that static checks may import. */
export const staticSources = (): string[] =>
  ['contract', 'grader', 'content', 'package.json'].map((name) => join(root, name));

/**
 * Every folder in which our imports find packages, also through links. A kata's static checks choose their own parsers.
 */
export function packageFolders(): string[] {
  const folders: string[] = [];
  for (let folder = root; ; folder = dirname(folder)) {
    if (existsSync(join(folder, 'node_modules'))) folders.push(join(folder, 'node_modules'));
    if (folder === dirname(folder)) break;
  }
  return [...new Set([...folders, ...folders.flatMap(linkedFrom)])];
}

function linkedFrom(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .map((entry) => (entry.isSymbolicLink() ? join(folder, entry.name) : undefined))
      .filter((link) => link !== undefined && existsSync(link))
      .map((link) => withNeighbours(realpathSync(link!)));
  } catch {
    return []; // A folder further up may belong to another user.
  }
}

/** A linked package finds its own dependencies beside it. */
function withNeighbours(path: string): string {
  const at = path.indexOf(`${sep}node_modules${sep}`);
  return at < 0 ? path : join(path.slice(0, at), 'node_modules');
}

/** The environment variable that names the operator's own esbuild, if it is set. */
export const ownParser = (): Record<string, string> => {
  const { ESBUILD_BINARY_PATH: path } = process.env;
  return path === undefined ? {} : { ESBUILD_BINARY_PATH: path };
};

/** The parsers that children currently load, so that a trial can check that they are readable. */
export function parserCode(): string[] {
  const names = ['@esbuild', 'prettier', '@astral-sh/ruff-wasm-web', 'libpg-query'];
  const installed = packageFolders().flatMap((folder) => names.map((name) => join(folder, name)));
  return [...installed, ...Object.values(ownParser())].filter((path) => existsSync(path));
}
