/** Why the queue is slow, and what helps. */
import { commandLine } from '#contract/command/command-line.ts';
import { counted } from '#contract/text/counted.ts';
import type { SlowCause } from '#server/summaries/installation/warnings.ts';
import { percent } from './figure-words.ts';

const moreSlots = 'Raise JUDGE_CHILDREN up to the number of cores and restart, or start a worker on another machine.';

export function causeWords(cause: SlowCause): { detail: string; fix: string; command?: string } {
  switch (cause.kind) {
    case 'idle':
      return {
        detail: 'A worker is running, but isn’t taking jobs.',
        fix: 'Look for warnings from the worker in the log, then restart it. No job is lost.',
      };
    case 'retries':
      return {
        detail: `The judge had to retry ${cause.retried} of the last ${counted(cause.jobs, 'job')}.`,
        fix: 'The worker’s machine may be short of memory: lower JUDGE_CHILDREN. Search the log for “retried”, and check the sandbox there:',
        command: commandLine('doctor'),
      };
    case 'worker-lost':
      return {
        detail: `${counted(cause.lost, 'worker')} stopped answering in the last hour.`,
        fix: 'Check that every worker’s machine is running. Its log says why the worker stopped.',
      };
    case 'over-limit':
      return {
        detail: `Code that runs until a limit stops it, such as an endless loop, takes ${percent(cause.share)} of the judge’s time, mostly in ${cause.kata}.`,
        fix: `This passes as learners fix their code. If it doesn’t, add slots. ${moreSlots}`,
      };
    case 'machine-busy':
      return {
        detail: `This machine is overloaded: its load is ${cause.load.toFixed(1)} on ${counted(cause.cores, 'core')}.`,
        fix: 'Stop other programs on this machine, add cores, or start a worker on another machine. More slots here won’t help.',
      };
    case 'too-few-slots':
      return {
        detail: `Every slot is busy: ${counted(cause.people, 'person is', 'people are')} waiting, and the judge takes ${counted(cause.inHand, 'job')} at a time.`,
        fix: moreSlots,
      };
  }
}
