/** `npm run live -- <kata> <file>`: several processes of a solution against a real, throwaway server. */
import { exitWith } from '#contract/command/failure.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { exitCodeOf, exitCodes, UsageError } from './grade/exit-code.ts';
import { electionTrial } from './live/election/trial.ts';
import type { Judged, Result } from './live/outcome.ts';
import { paymentsTrial } from './live/payments/trial.ts';
import { readCommand } from './live/read-command.ts';
import { runLive, type Trial } from './live/run-live.ts';

const warn = (line: string): void => void process.stderr.write(`${line}\n`);
const signal = stopSignal();

async function main(args: string[]): Promise<number> {
  const { json, family, ...request } = await readCommand(args);
  const trial: Trial<Judged> = family === 'election' ? electionTrial() : paymentsTrial();
  const colours = process.stdout.isTTY && !process.env.NO_COLOR;
  const publish = (result: Result<Judged>): void =>
    void process.stdout.write(`${json ? JSON.stringify(result) : trial.text(result, colours)}\n`);
  return exitCodeOf(await runLive(request, trial, { tell: warn, signal, publish }));
}

function explain(error: unknown): number {
  if (signal.aborted) return 130;
  const isUsers = error instanceof UsageError;
  warn(isUsers ? error.message : String((error as Error).stack));
  return isUsers ? exitCodes.usage : exitCodes.internalError;
}

await exitWith(await main(process.argv.slice(2)).catch(explain));
