/** Builds all that a worker needs for Go: `compile`, `link`, our builder, and an archive of every package. */
import { chmod, copyFile, mkdir, mkdtemp, rename, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { GoKata, JudgedKata } from '#contract/judge/judged-kata.ts';
import {
  generatedFolder,
  goKatasOf,
  isToolchainBuilt,
  type Manifest,
  manifestFile,
  toolchainFolder,
} from './find-toolchain.ts';
import { unfitRuntime } from './hooks.ts';
import { importable } from './importable.ts';
import { type GoModule, layOutModule } from './module.ts';
import { kataHash } from './sources.ts';

/** The result needs nothing else of that Go. Throws `UnfitGo`, or the file system's error if the code is read-only. */
export async function buildToolchain(
  goExecutable: string,
  katas: readonly JudgedKata[],
  signal?: AbortSignal,
): Promise<void> {
  await mkdir(generatedFolder, { recursive: true });
  const built = await mkdtemp(join(generatedFolder, 'unfinished-'));
  const scratch = await mkdtemp(join(tmpdir(), 'dojo-go-module-'));
  try {
    await fill(built, await layOutModule(goExecutable, goKatasOf(katas), scratch, signal), goKatasOf(katas));
    // The builder runs as another user.
    await Promise.all([generatedFolder, built].map((folder) => chmod(folder, 0o755)));
    const place = toolchainFolder(goKatasOf(katas));
    await rename(built, place).catch(async () => {
      // Another process may have built it meanwhile, and be using it.
      if (isToolchainBuilt(katas)) return;
      // A damaged one is in the way.
      await rm(place, { recursive: true, force: true });
      await rename(built, place);
    });
  } finally {
    await Promise.all([built, scratch].map((folder) => rm(folder, { recursive: true, force: true })));
  }
}

async function fill(folder: string, module: GoModule, katas: readonly GoKata[]): Promise<void> {
  const sizes: Manifest['sizes'] = {};
  const keep = async (name: string, mode: number, from?: string): Promise<void> => {
    if (from !== undefined) await copyFile(from, join(folder, name));
    await chmod(join(folder, name), mode);
    sizes[name] = (await stat(join(folder, name))).size;
  };
  const archives: Manifest['archives'] = {};
  for (const [path, file] of await compileLibrary(module))
    await keep((archives[path] = `${path.replaceAll('/', '_')}.a`), 0o644, file);
  await module.go('host', 'build', '-ldflags=-s -w', '-o', join(folder, 'builder'), './builder');
  await keep('builder', 0o755);
  for (const tool of ['compile', 'link']) await keep(tool, 0o755, join(module.toolFolder, tool));

  const hashes = Object.fromEntries(katas.map((kata) => [kata.name, kataHash(kata)]));
  const manifest: Manifest = { release: module.release, katas: hashes, archives, sizes };
  await writeFile(join(folder, manifestFile), JSON.stringify(manifest));
  await chmod(join(folder, manifestFile), 0o644);
}

/** Returns each package's import path and archive. */
async function compileLibrary(module: GoModule): Promise<[string, string][]> {
  const format = '-f={{if .Export}}{{.ImportPath}} {{.Export}}{{end}}';
  const listed = await module
    .go('wasm', 'list', '-export', '-deps', format, ...importable, './drivers/...')
    .catch((error: Error) => {
      const complaint = /^# (?:runtime|sync)\n(.+)/m.exec(error.message)?.[1];
      throw complaint === undefined ? error : unfitRuntime(module.release, 'its hooks to compile', `“${complaint}”`);
    });
  return Array.from(listed.matchAll(/^(\S+) (.+)$/gm), ([, path, file]) => [path!, file!]);
}
