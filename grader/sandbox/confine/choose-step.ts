/** Finds by trial the strongest confinement in which the judge's children can work on this machine. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { packageFolders, parserCode, sandboxCode, staticSources } from './code-paths.ts';
import { keepLastWords } from './last-words.ts';
import { startConfined, type Launch } from './start-confined.ts';
import { stepsFor, unconfined, type ConfinementStep } from './steps.ts';

export interface Choice {
  step: ConfinementStep;
  /** The machine's error for the strongest step, if it refused that step. */
  refusal?: string;
}

/** A tool that hangs must not keep the judge from starting. */
const trialMsMax = 30_000;

let choice: Promise<Choice> | undefined;

/** Runs the trials once per process. Never rejects: at worst the children run like their parent. */
export const chooseStep = (): Promise<Choice> => (choice ??= firstThatWorks(stepsHere()));

/** The steps that are worth trying here. */
const stepsHere = (): ConfinementStep[] =>
  process.platform === 'linux' ? stepsFor({ root: process.getuid?.() === 0, mayChangeUser: mayKillOthers() }) : [];

async function firstThatWorks(steps: readonly ConfinementStep[]): Promise<Choice> {
  let refusal: string | undefined;
  for (const step of steps) {
    const refused = await refusalOf(step);
    if (refused === undefined) return { step, ...(refusal ? { refusal } : {}) };
    refusal ??= refused;
  }
  return { step: unconfined, ...(refusal ? { refusal } : {}) };
}

/** Why children cannot work in this step; undefined if they can. */
async function refusalOf(step: ConfinementStep): Promise<string | undefined> {
  try {
    const { child, ended, kill } = startConfined(step, trial(step));
    const lastWords = keepLastWords(child.stderr);
    const late = setTimeout(kill, trialMsMax);
    const { code, signal } = await ended;
    clearTimeout(late);
    return code === 0 ? undefined : lastWords().trim().split('\n')[0] || `ended with ${signal ?? code}`;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Loads the native library and checks every file: after a strict umask, another user may be unable to read just one of
 * them.
 */
const trialScript = `const fs = require('node:fs');
const look = (path) => {
  for (const entry of fs.readdirSync(path, { withFileTypes: true }))
    if (entry.isDirectory()) look(path + '/' + entry.name);
    else if (entry.isFile()) fs.accessSync(path + '/' + entry.name, entry.name === 'esbuild' ? 5 : 4);
};
try {
  const [library, ...paths] = process.argv.slice(1);
  require(library);
  for (const path of paths) fs.statSync(path).isDirectory() ? look(path) : fs.accessSync(path, 4);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}`;

function trial({ drops }: ConfinementStep): Launch {
  const code = [...sandboxCode(), ...staticSources(), ...parserCode()].filter((path) => existsSync(path));
  const library = createRequire(import.meta.url).resolve('isolated-vm');
  // Only root's children can read less than their parent.
  const doubtful = process.getuid?.() === 0 && drops !== 'nothing' ? code : [];
  return {
    command: [process.execPath, '--no-node-snapshot', '--eval', trialScript, library, ...doubtful],
    env: {},
    reads: [...code, ...packageFolders()],
    urgent: true,
  };
}

/** Root in a container may lack CAP_KILL, and then could not enforce limits on another user's process. */
function mayKillOthers(): boolean {
  try {
    const effective = /^CapEff:\s*(\w+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
    return process.getuid?.() === 0 && (BigInt(`0x${effective}`) & (1n << 5n)) !== 0n;
  } catch {
    return false;
  }
}
