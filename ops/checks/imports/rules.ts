/** The import rules that need the whole graph, so .dependency-cruiser.mjs cannot state them. Each returns its findings. */

export interface Module {
  /** From the project's root. */
  path: string;
  /** The file's `use client` or `use server`. */
  directive?: string;
  /** Our own files only. */
  imports: { specifier: string; path: string; typeOnly: boolean }[];
}

const isTest = (path: string): boolean => /\.test\.tsx?$|\/testing\//.test(path);

export const longClimbs = (modules: readonly Module[]): string[] =>
  modules.flatMap(({ path, imports }) =>
    imports
      .filter(({ specifier }) => specifier.startsWith('../../../'))
      .map(({ specifier }) => `${path} climbs to ${specifier}. Use a name from package.json's imports.`),
  );

/**
 * The two neighbouring folders that an import connects. Each includes its subfolders, and `a/*` stands for the files
 * directly in `a`, so those lie either above a subfolder or below it.
 */
function neighbours(from: string, to: string): [string, string] {
  const partsOf = (path: string) => path.split('/').with(-1, '*');
  const a = partsOf(from);
  const b = partsOf(to);
  const length = a.findIndex((part, at) => part !== b[at]) + 1;
  return [a.slice(0, length).join('/'), b.slice(0, length).join('/')];
}

/** Circles of any length, with one import for each step. Types count, and tests do not. */
export function folderCircles(modules: readonly Module[]): string[] {
  const steps = new Map<string, Map<string, string>>();
  for (const { path, imports } of modules.filter((module) => !isTest(module.path)))
    for (const imported of imports) {
      const [from, to] = neighbours(path, imported.path);
      if (from !== to)
        steps.set(from, (steps.get(from) ?? new Map<string, string>()).set(to, `${path} → ${imported.path}`));
    }

  const found: string[] = [];
  const seen = new Set<string>();
  const visit = (folder: string, folders: string[], imports: string[]): void => {
    const start = folders.indexOf(folder);
    if (start >= 0)
      found.push([`${folders.slice(start).join(' and ')} import each other:`, ...imports.slice(start)].join('\n  '));
    if (seen.has(folder)) return;
    seen.add(folder);
    for (const [next, example] of steps.get(folder) ?? []) visit(next, [...folders, folder], [...imports, example]);
  };
  for (const folder of steps.keys()) visit(folder, [], []);
  return found;
}

/** A page passes on the katas that it needs, because the catalogue knows neither its reader nor any cohort's own. */
const serverOnly = /^((app\/_server|domain|prisma)\/|content\/catalogue\.ts$)/;

/** Client components may use the server's types and call its actions, because neither ships its code. */
export function serverCodeInBrowsers(modules: readonly Module[]): string[] {
  const byPath = new Map(modules.map((module) => [module.path, module]));
  const shipped = new Set(modules.filter(({ directive }) => directive === 'use client'));
  const found: string[] = [];
  for (const importer of shipped)
    for (const { path, typeOnly } of importer.imports) {
      const imported = byPath.get(path);
      if (typeOnly || imported?.directive === 'use server') continue;
      if (serverOnly.test(path))
        found.push(`Browsers load ${importer.path}, but it imports ${path}, which is server-only.`);
      else if (imported) shipped.add(imported);
    }
  return found;
}
