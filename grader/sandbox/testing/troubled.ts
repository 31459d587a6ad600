/** Helpers that get killed or stopped in the middle of a request, as can happen in production. */
import { execFileSync } from 'node:child_process';
import { openParserProcess, parserAllowance, type ParserProcess } from '../javascript/parser-process.ts';
import type { HelperProcess } from '../processes/helper.ts';
import type { Allowance } from '../processes/watch-process.ts';
import { openStaticProcess, staticAllowance, type StaticProcess } from '../static-checks/static-process.ts';

type Trouble = 'SIGKILL' | 'SIGSTOP';

/**
 * A short backstop, so that tests need not wait. Only a stopped process gets it, because a running one may just be
 * slow.
 */
const allowanceFor = (trouble: Trouble, usual: Allowance): Allowance =>
  trouble === 'SIGSTOP' ? { ...usual, idleMs: 50 } : usual;

/** Returns once the process has stopped, which takes a while on a busy machine. */
export function stopProcess(pid: number): void {
  process.kill(pid, 'SIGSTOP');
  while (!execFileSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).startsWith('T'));
}

/**
 * Signals a process in the middle of a request. It is stopped first, so that it cannot finish before the signal
 * arrives.
 */
function befall<Text, Answer, Process extends HelperProcess<Text, Answer>>(helper: Process, trouble: Trouble): Process {
  const attempt: Process['attempt'] = (text) => {
    stopProcess(helper.pid()!);
    const attempted = helper.attempt(text);
    process.kill(helper.pid()!, trouble);
    return attempted;
  };
  return { ...helper, attempt };
}

/** Opens parsers that each suffer the next of these troubles. Later parsers run normally. */
export const troubledParsers =
  (...troubles: Trouble[]) =>
  (): ParserProcess => {
    const trouble = troubles.shift();
    return trouble ? befall(openParserProcess(allowanceFor(trouble, parserAllowance)), trouble) : openParserProcess();
  };

/** As `troubledParsers`, for static checks. */
export const troubledCheckers =
  (...troubles: Trouble[]) =>
  (file: string): StaticProcess => {
    const trouble = troubles.shift();
    return trouble
      ? befall(openStaticProcess(file, allowanceFor(trouble, staticAllowance)), trouble)
      : openStaticProcess(file);
  };
