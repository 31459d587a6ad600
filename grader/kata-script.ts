/**
 * Makes the script that judges a kata. Our own suites are bundled. A folder's is admitted like a submission instead:
 * the confined parser reprints it, so it can neither import a file nor break out of its wrapper.
 */
import { createHash } from 'node:crypto';
import type { Description } from '#contract/folder/description.ts';
import type { CrashSite } from '#contract/judge/judge-session.ts';
import type { FolderKata, JudgedKata } from '#contract/judge/judged-kata.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { grouped } from '#contract/text/counted.ts';
import { printable } from '#contract/text/sanitise.ts';
import type { KataFailure } from '#contract/verdict/verdict.ts';
import { withoutBudgets, withoutChecks } from './excluded-rules.ts';
import { bundleFolderJudge, bundleJudge, bundleKit, bundleOwnRealm, type JudgeScript } from './sandbox/bundle.ts';
import type { SourcePositions } from './sandbox/engine.ts';
import { misparsed, neutralise } from './sandbox/javascript/engine.ts';
import type { Parser } from './sandbox/javascript/parser.ts';
import { sourcePositions } from './sandbox/javascript/source-positions.ts';
import { programFile } from './sandbox/module-wrapper.ts';

const messageUnitsMax = 500;

/** A folder's suite failed. */
export class BrokenKata extends Error {
  readonly failure: KataFailure;

  /** `message` is hostile, and `line` is in suite.ts. */
  constructor(message: string, line?: number) {
    const failure = { message: printable(message, messageUnitsMax), ...(line !== undefined && { line }) };
    super(`suite.ts${line === undefined ? '' : `:${line}`}: ${failure.message}`);
    this.failure = failure;
  }
}

export interface KataScript {
  script: JudgeScript;
  /** Finds the line of suite.ts for a failure in its generated code. */
  blame(site: CrashSite): BrokenKata;
}

/** By `suiteFile`, because a folder's parts share its suite.ts. */
const admitted = new WeakMap<FolderKata, Map<string, KataScript>>();

/** Rejects with a `BrokenKata` if a folder's suite does not parse. */
export async function kataScriptOf(kata: JudgedKata, parser: Parser): Promise<KataScript> {
  const { suiteFile, facadeFile, folder } = kata;
  if (!folder) return { script: await bundleJudge(suiteFile, facadeFile), blame: ({ error }) => new BrokenKata(error) };
  const scripts = admitted.get(folder) ?? new Map<string, KataScript>();
  if (scripts.has(suiteFile)) return scripts.get(suiteFile)!;

  const [judge, ownRealm, kit, { code: authors, positions }] = await Promise.all([
    bundleFolderJudge(suiteFile, facadeFile!),
    bundleOwnRealm(),
    bundleKit(folder.kitFile),
    admitSuite(folder.suite, parser),
  ]);
  const { description, checks, excluded = [] } = folder;
  const scriptWith = (described: Description, suite: string) => {
    const code = `(${judge})(${JSON.stringify(described)},${JSON.stringify(checks)})`;
    const digest = createHash('sha256')
      .update(code + ownRealm + kit + suite)
      .digest('hex');
    return { code, ownRealm, suite: { kit, code: suite }, digest };
  };
  const whole = scriptWith(description, authors);
  const script =
    excluded.length === 0 ? whole : scriptWith(withoutBudgets(description, excluded), withoutChecks(authors, excluded));
  const made: KataScript = {
    // The seed follows from the hash, so a program meets the same schedules with and without the excluded rules.
    script: { ...script, hash: whole.digest.slice(0, 12) },
    blame: ({ error, line, column = 1 }) =>
      new BrokenKata(error, line === undefined ? undefined : positions.original(line, column)?.line),
  };
  admitted.set(folder, scripts.set(suiteFile, made));
  return made;
}

/** How esbuild prints a module's only export. */
const printedExport =
  /^__export\((\w+), \{\n {2}default: \(\) => (\w+)\n\}\);\nmodule\.exports = __toCommonJS\(\1\);$/m;

/** Each question evaluates the suite afresh, and esbuild's helpers would take most of that time. No line moves. */
const withPlainExport = (code: string): string =>
  code.replace(printedExport, 'module.exports = {\n  get default() { return $2; }\n};\n');

async function admitSuite(source: string, parser: Parser): Promise<{ code: string; positions: SourcePositions }> {
  if (Buffer.byteLength(source) > sourceLimitBytes)
    throw new BrokenKata(`The suite is longer than ${grouped(sourceLimitBytes)} bytes.`);
  const text = neutralise(source);
  const printed = await parser.parse(text, {
    loader: 'ts',
    format: 'cjs',
    sourcefile: programFile,
    sourcemap: 'external',
    target: 'es2024',
    supported: { 'dynamic-import': false },
    legalComments: 'none',
    tsconfigRaw: '{}',
    logLevel: 'silent',
  });
  if (printed.kind !== 'parsed') {
    const { message, line } = misparsed(printed, text);
    throw new BrokenKata(message, line);
  }
  const code = `(function(require,module){"use strict";\n${withPlainExport(printed.code)}\n})`;
  return { code, positions: sourcePositions(printed.map, text) };
}
