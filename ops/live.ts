/** `npm run live -- <kata> <file>`: three processes of an election's solution against a real, throwaway server. */
import { exitWith } from '../contract/command/failure.ts';
import { exitCodeOf, exitCodes } from './grade/exit-code.ts';
import { UsageError } from './grade/usage-error.ts';
import { readCommand } from './live/read-command.ts';
import { resultText } from './live/result-text.ts';
import { runLive } from './live/run-live.ts';
import { stopSignal } from './stop-signal.ts';

const warn = (line: string): void => void process.stderr.write(`${line}\n`);
const signal = stopSignal();

async function main(args: string[]): Promise<number> {
  const { json, ...request } = await readCommand(args);
  const result = await runLive(request, warn, signal);
  const colours = process.stdout.isTTY && !process.env.NO_COLOR;
  process.stdout.write(`${json ? JSON.stringify(result) : resultText(result, colours)}\n`);
  return exitCodeOf(result.kind);
}

function explain(error: unknown): number {
  if (signal.aborted) return 130;
  const isUsers = error instanceof UsageError;
  warn(isUsers ? error.message : String((error as Error).stack));
  return isUsers ? exitCodes.usage : exitCodes.internalError;
}

await exitWith(await main(process.argv.slice(2)).catch(explain));
