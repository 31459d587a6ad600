/** Builds a working folder in Java or Rust with the machine's own compiler. */
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { isRecentCargo, isRecentJdk, type LocalLanguage, localTraits } from '#contract/language/local-languages.ts';
import { printable } from '#contract/text/sanitise.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { UsageError } from '../grade/exit-code.ts';
import { readFile } from '../grade/read-command.ts';
import { sourceFiles, stateFolder, type WorkingFolder } from '../grade/working-folder.ts';

export interface CompileError {
  /** The first error. Its line is set only if it lies in the learner's file. */
  message: string;
  line?: number;
  /** All errors, as the compiler wrote them. */
  output: string;
}

export type Built = { kind: 'built'; command: string } | ({ kind: 'error' } & CompileError);

/** Throws a `UsageError` if the machine cannot build the language at all. */
export const build = (folder: WorkingFolder, language: LocalLanguage, signal: AbortSignal): Promise<Built> =>
  ({ java: buildJava, rust: buildRust })[language](folder, signal);

interface Ran {
  isOk: boolean;
  stdout: string;
  stderr: string;
}

const outputBytesMax = 64 * 2 ** 20;

/** A program that is missing just fails. */
async function run(program: string, args: string[], cwd: string, signal: AbortSignal, env = process.env): Promise<Ran> {
  const ran = await new Promise<Ran>((resolve) => {
    execFile(program, args, { cwd, env, signal, maxBuffer: outputBytesMax }, (error, stdout, stderr) =>
      resolve({ isOk: !error, stdout, stderr }),
    );
  });
  signal.throwIfAborted();
  return ran;
}

const readSources = (folder: WorkingFolder): Promise<(readonly [path: string, text: string])[]> =>
  Promise.all(
    sourceFiles(folder).map(async (path) => [path, (await readFile(join(folder.path, path))).replace(/^\uFEFF/, '')]),
  );

/** Says whether the build in `home` came from these inputs. If not, it has no stamp until a build succeeds. */
function openStamp(home: string, inputs: unknown): { isCurrent: boolean; write(): void } {
  const file = join(home, 'stamp');
  const text = hash('sha256', JSON.stringify(inputs));
  const isCurrent = existsSync(file) && readFileSync(file, 'utf8') === text;
  if (!isCurrent) rmSync(file, { force: true });
  return { isCurrent, write: () => writeFileSync(file, text) };
}

/** For a failure that names no line of source, such as a missing linker. */
const cannotBuild = (program: string, output: string): UsageError =>
  new UsageError(`${program} could not build this folder:\n${printable(output.trim(), 4_000)}`);

/**
 * A verdict takes seconds, in which neither the optimising compiler nor a parallel collector pays off. With `hashCode=2`
 * all identities hash alike, so a HashSet of enums or plain objects keeps one order.
 */
const jvmFlags = [
  '-XX:+IgnoreUnrecognizedVMOptions',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-XX:-UsePerfData',
  '-XX:+UnlockExperimentalVMOptions',
  '-XX:hashCode=2',
  '-XX:-OmitStackTraceInFastThrow',
  '-Xmx512m',
  '-enableassertions',
];

/** It compiles copies, because javac refuses a byte order mark and guesses no encoding. */
async function buildJava(folder: WorkingFolder, signal: AbortSignal): Promise<Built> {
  const home = join(folder.path, stateFolder, 'java');
  const classes = join(home, 'classes');
  // A class path cannot name a folder with a colon.
  const built: Built = {
    kind: 'built',
    command: `cd ${shellWord(classes)} && exec java ${jvmFlags.join(' ')} -cp . dojo.Main`,
  };
  const sources = await readSources(folder);
  const stamp = openStamp(home, [await run('java', ['-version'], folder.path, signal), sources]);
  if (stamp.isCurrent) return built;

  rmSync(home, { recursive: true, force: true });
  for (const [path, text] of sources) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text);
  }
  // Through `java`, the compiler is of the release that will run its classes.
  const javac = [
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-Dfile.encoding=UTF-8',
    '-Duser.language=en',
    '-m',
    'jdk.compiler/com.sun.tools.javac.Main',
  ];
  const options = ['-g', '-nowarn', '-proc:none', '-encoding', 'UTF-8', '-cp', '.', '-d', classes];
  const { isOk, stderr } = await run(
    'java',
    [...javac, ...options, localTraits.java.solution, 'dojo/Main.java'],
    home,
    signal,
  );
  if (isOk) {
    stamp.write();
    return built;
  }
  const modules = await run('java', ['--list-modules'], home, signal);
  if (!isRecentJdk(modules.stdout))
    throw new UsageError(
      'Java needs a JDK 17 or later on your PATH: install one from https://adoptium.net, or your system’s package default-jdk.',
    );
  const [, file, line, message] = /^(.+\.java):(\d+): error: (.*)/m.exec(stderr) ?? [];
  if (message === undefined) throw cannotBuild('javac', stderr);
  return { kind: 'error', message, ...(file === localTraits.java.solution && { line: Number(line) }), output: stderr };
}

/** One of the lines that cargo writes as JSON. */
const cargoNewsSchema = z.object({
  executable: z.string().nullish(),
  message: z
    .object({
      level: z.string(),
      message: z.string(),
      rendered: z.string().nullable(),
      spans: z.array(z.object({ file_name: z.string(), line_start: z.int(), is_primary: z.boolean() })),
    })
    .optional(),
});

/**
 * Cargo goes by times, so it would miss a file that was moved or unpacked into place. And a shared target directory
 * would confuse one working folder with another.
 */
async function buildRust(folder: WorkingFolder, signal: AbortSignal): Promise<Built> {
  const home = join(folder.path, stateFolder, 'rust');
  const env = { ...process.env, CARGO_TARGET_DIR: home, CARGO_BUILD_BUILD_DIR: home };
  const cargo = (...args: string[]): Promise<Ran> => run('cargo', args, folder.path, signal, env);
  const stamp = openStamp(home, await readSources(folder));
  if (!stamp.isCurrent && !(await cargo('clean', '--package', 'solution')).isOk)
    rmSync(home, { recursive: true, force: true });

  const { isOk, stdout, stderr } = await cargo('build', '--quiet', '--message-format=json');
  const news = stdout.match(/^\{.*/gm)?.map((line) => cargoNewsSchema.parse(JSON.parse(line))) ?? [];
  const executable = news.findLast((one) => one.executable)?.executable;
  if (isOk && executable) {
    stamp.write();
    return { kind: 'built', command: `exec ${shellWord(executable)}` };
  }

  const version = await cargo('--version');
  if (!isRecentCargo(version.stdout))
    throw new UsageError('Rust needs cargo 1.78 or later on your PATH: install it from https://rustup.rs.');
  // A starter's unused parameters would bury the errors in warnings.
  const errors = news.flatMap(({ message }) => (message?.level === 'error' ? message : []));
  const output = errors.map(({ rendered }) => rendered).join('');
  const place = errors[0]?.spans.find((span) => span.is_primary);
  if (!place) throw cannotBuild('cargo', output + stderr);
  const isOwn = place.file_name === localTraits.rust.solution;
  return { kind: 'error', message: errors[0]!.message, ...(isOwn && { line: place.line_start }), output };
}
