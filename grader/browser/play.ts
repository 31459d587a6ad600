/** The runner's two jobs: a run of the visible scenario, and a steered game. */
import type { Steered } from '#contract/game/steering.ts';
import type { RunnerRequest } from '#contract/judge/runner.ts';
import { printable, wellFormedJson } from '#contract/text/sanitise.ts';
import { driveRealm } from '../sandbox/child/drive-realm.ts';
import { describeThrownOut } from '../sandbox/child/thrown-out.ts';
import { endingOf } from '../sandbox/endings.ts';
import type { SourcePositions } from '../sandbox/engine.ts';
import { defaultLimits as limits } from '../sandbox/limits.ts';
import { rewriting, wrapModule, wrapperLines } from '../sandbox/module-wrapper.ts';
import type { ProgramModule } from '../sandbox/realm/own-realm.ts';
import { type BrowserRealm, compile } from './browser-realm.ts';
import { translate } from './translate.ts';

type Asked<Kind> = Extract<RunnerRequest, { kind: Kind }>;

/** Hardening removes the global. */
const clock = performance;
const errorUnitsMax = 500;

const original: SourcePositions['original'] = (line, column) =>
  line > wrapperLines ? { line: line - wrapperLines, column } : undefined;
/** In evaluated code, V8 calls a nameless function `eval`. */
const rewrite = (text: string): string => rewriting(original)(text).replace(/^( +at )eval \((.+)\)$/gm, '$1$2');
const positions: SourcePositions = { original, rewrite, nameOf: (name) => name };

/** Throws a SyntaxError if the source cannot be compiled here. */
function admit({ exports, lacking }: BrowserRealm, { language, source }: Asked<'run' | 'steer'>) {
  const { body, locals, isCertain } = translate(source, language === 'typescript' ? 'ts' : 'js');
  const words = new Set(body.match(/\w+/g));
  return {
    module: compile(wrapModule(body, Object.fromEntries([...locals].filter(([name]) => exports.includes(name))))),
    isCertain: isCertain && !lacking.some((name) => words.has(name)),
  };
}

/** Returns the fields of a `RunReport`. Returns null or throws if the server must decide. */
export async function run(realm: BrowserRealm, request: Asked<'run'>): Promise<object | null> {
  const startedAt = clock.now();
  const { module, isCertain } = admit(realm, request);
  if (!isCertain) return null;
  const seed = seedOf(request.source);
  const job = { seed, limits, job: { kind: 'run' } } as const;
  const outcome = await driveRealm({ isDisposed: false }, realm.ask, module, job, () => undefined);
  // Only the world's own result has remarks. Anything else is a rejection, a limit, or perhaps this browser's fault.
  if (!('remarks' in outcome)) return null;
  const { console = '', ...ending } = endingOf(outcome, positions, limits);
  const elapsedMs = Math.round((clock.now() - startedAt) * 10) / 10;
  return { kata: request.kata, seed, elapsedMs, ...wellFormedJson(ending), console };
}

/** FNV-1a. As on the server, the same source always gets the same seed. */
const seedOf = (source: string): number =>
  source.split('').reduce((hash, unit) => Math.imul(hash ^ unit.charCodeAt(0), 0x0100_0193), 0x811c_9dc5) >>> 0;

const outdated: Steered = {
  kind: 'unplayable',
  message: 'This counterexample can no longer be played. Submit your code to get a new one.',
};

/** A runner steers only one program. */
let steeredModule: ProgramModule | undefined;

export async function steer(realm: BrowserRealm, request: Asked<'steer'>): Promise<Steered | null> {
  try {
    steeredModule ??= admit(realm, request).module;
  } catch (thrown) {
    return unplayable('This code can’t be loaded in the browser.', describeThrownOut(thrown).error);
  }
  try {
    const open = { kind: 'open', seed: 0, consoleUnits: 0, memoryMib: limits.memoryMib } as const;
    const opened = await realm.ask(open, steeredModule);
    if (opened.kind === 'crashed') return unplayable('This code threw an error while it loaded.', opened.error);
    const reply = await realm.ask({ kind: 'steer', game: request.game });
    if (reply.kind === 'exhausted') return { kind: 'unplayable', message: 'This code ran out of memory.' };
    if (reply.kind === 'crashed' && reply.error.startsWith('Error: Cannot replay: ')) return outdated;
    // A world catches the program's errors, so any other crash is ours.
    return reply.kind === 'steered' ? inOwnLines(wellFormedJson(reply.steered)) : null;
  } catch (thrown) {
    return unplayable('This code left a rejected promise unhandled.', describeThrownOut(thrown).error);
  }
}

const told = (error: string): string => printable(positions.rewrite(error), errorUnitsMax);

const unplayable = (what: string, error: string): Steered => ({
  kind: 'unplayable',
  message: `${what} ${told(error)}`,
});

function inOwnLines(steered: Steered): Steered {
  if (steered.kind !== 'position' || !steered.position.threw) return steered;
  const { error, line = 0 } = steered.position.threw;
  return {
    ...steered,
    position: { ...steered.position, threw: { error: told(error), line: original(line, 1)?.line } },
  };
}
