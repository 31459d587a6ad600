/**
 * Tries each wall around the judge's processes, and says which holds on this machine, for this user.
 *
 *     npm run doctor              one line per wall, then what to do about those that do not hold
 *     npm run doctor -- --json    the same for a program
 *
 * Exit codes: 0 if every wall holds; 2 if the judge works, but a wall does not hold or an added language is not built;
 * 1 if nothing could be tried.
 */
import { accessSync, constants } from 'node:fs';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { exitWith, OperatorError, runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { createJudge, type Judge, type Wall } from '#grader/judge.ts';
import { chooseStep } from '#grader/sandbox/confine/choose-step.ts';
import { tryGo } from '#grader/sandbox/trials/try-go.ts';
import { tryPython } from '#grader/sandbox/trials/try-python.ts';
import { whyNoJudge } from '#grader/sandbox/why-no-judge.ts';
import { goStateOf, goStateWords } from '../server/installation/added-go.ts';
import { readSettings } from '../server/settings.ts';
import { diagnose, exitCodeOf, inWords } from './doctor/diagnosis.ts';
import { nodeRelease, nodeReleaseWords } from './doctor/node-release.ts';

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  const { flags } = parseFlags(args, {
    flags: { json: 'switch' },
    refusal: () => new OperatorError(`doctor takes only --json and --help, but got: ${args.join(' ')}`),
  });
  const settings = readSettings(process.env, { signs: false });
  const { dataDir } = settings;
  const go = goStateOf(settings);
  const broken = whyNoJudge();
  if (broken !== undefined) throw new OperatorError(broken);

  const walls = await tryWalls(isWritable(dataDir) ? dataDir : undefined, go.kind === 'ready');
  const { refusal } = await chooseStep();
  const diagnosis = diagnose(walls, { platform: process.platform, root: process.getuid?.() === 0, refusal });
  const node = nodeRelease(process.versions.node);
  const paragraphs = [inWords(diagnosis), nodeReleaseWords(node), goStateWords(go)];
  console.log(flags.json ? JSON.stringify({ ...diagnosis, go, node }, null, 2) : paragraphs.join('\n\n'));
  await exitWith(go.kind === 'not-built' ? 2 : exitCodeOf(diagnosis));
}

async function tryWalls(folder: string | undefined, hasGo: boolean): Promise<Wall[]> {
  const katas = suiteFiles();
  const judge = createJudge({ katas, children: 1 });
  const run: Judge['run'] = (request) => judge.run(request);
  try {
    return [...(await judge.walls(folder)), ...(await tryPython(katas, run)), ...(hasGo ? await tryGo(run) : [])];
  } catch (error) {
    throw new OperatorError(`the walls could not be tried: ${String(error).split('\n')[0]}`);
  } finally {
    await judge.close();
  }
}

/** Before the first start there is no data directory, and the doctor makes none. */
function isWritable(folder: string): boolean {
  try {
    accessSync(`${folder}/.`, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

await runCommand(main);
