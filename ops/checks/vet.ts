/**
 * Runs the tool behind `go vet` on each of our packages. The command itself would first analyse every standard package
 * that they import, which takes up to a minute of CPU time. Their archives come from the toolchain's build cache.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { goContract } from '#content/families/folder/contracts/go.ts';
import { goPackageOf } from '#content/families/folder/contracts/names.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { importable } from '#grader/sandbox/go/toolchain/importable.ts';
import { goKatasOf, goVersion, layOutModule } from '#grader/sandbox/go/toolchain/index.ts';
import { root } from '../build/root.ts';
import { folderDescriptions } from './derived-code.ts';

type GoModule = Awaited<ReturnType<typeof layOutModule>>;

const builder = 'grader/sandbox/go/builder';
const runtime = 'grader/sandbox/go/runtime';

/** A kata's contract, starter, signatures and solutions are a package each, though they share folders. */
const packageOf = (file: string): string =>
  /^content\/\w+\/[^/]+\/(solutions\/)?[^/]+$/.test(file) ? file : dirname(file);

/** `files` are relative to `root`. Type errors count too. */
export async function vetProblems(go: string, files: readonly string[]): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-vet-'));
  try {
    const module = await layOutModule(go, goKatasOf(suiteFiles()), folder);
    const host = await archivesOf(module, 'host', './builder');
    const wasm = await archivesOf(module, 'wasm', ...importable, './drivers/...', ...addFolderContracts(folder));
    const hooked = await runtimeFilesOf(module, folder);
    return [...Map.groupBy(files, packageOf)].flatMap(([name, own]) => {
      const isRuntime = name === runtime;
      const archives = name === builder ? host : wasm;
      const unit = {
        ID: name,
        ImportPath: isRuntime ? 'runtime' : name,
        Compiler: 'gc',
        GoVersion: `go${goVersion}`,
        GoFiles: [...own, ...(isRuntime ? hooked : [])],
        ImportMap: Object.fromEntries(['unsafe', ...Object.keys(archives)].map((path) => [path, path])),
        PackageFile: archives,
        VetxOutput: join(folder, 'facts'),
      };
      const config = join(folder, 'vet.cfg');
      writeFileSync(config, JSON.stringify(unit));
      // `go vet` spares the runtime these two checks as well.
      const flags = isRuntime ? ['-unsafeptr=false', '-unreachable=false'] : [];
      const env = { ...process.env, GOGC: '400', ...(name !== builder && { GOOS: 'wasip1', GOARCH: 'wasm' }) };
      const ran = spawnSync(join(module.toolFolder, 'vet'), [...flags, config], { cwd: root, env, encoding: 'utf8' });
      if (ran.error) throw ran.error;
      return `${ran.stdout}${ran.stderr}`.trim() || (ran.status === 0 ? [] : `vet failed on ${name}.`);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns their import paths. No toolchain has these packages, because the judge compiles one with each submission. */
function addFolderContracts(module: string): string[] {
  return folderDescriptions().map((description) => {
    const name = goPackageOf(description.slug);
    mkdirSync(join(module, name));
    writeFileSync(join(module, name, 'api.go'), goContract(description));
    return `dojo/${name}`;
  });
}

/** By import path. It leaves out a package that does not compile, and vet then says why. */
async function archivesOf(module: GoModule, target: 'wasm' | 'host', ...packages: string[]) {
  const format = '-f={{if .Export}}{{.ImportPath}} {{.Export}}{{end}}';
  const listed = await module.go(target, 'list', '-e', '-export', '-deps', format, ...packages);
  return Object.fromEntries(Array.from(listed.matchAll(/^(\S+) (.+)$/gm), ([, path, file]) => [path!, file!]));
}

/** Go's own files of the package that ours join, with the hooks in. */
async function runtimeFilesOf(module: GoModule, folder: string): Promise<string[]> {
  const listed = await module.go('wasm', 'list', '-e', '-json=Dir,GoFiles', 'runtime');
  const { Dir, GoFiles } = JSON.parse(listed) as { Dir: string; GoFiles: string[] };
  return GoFiles.filter((file) => !file.startsWith('dojo_')).map((file) => {
    const overlaid = join(folder, '_overlay/runtime', file);
    return existsSync(overlaid) ? overlaid : join(Dir, file);
  });
}
