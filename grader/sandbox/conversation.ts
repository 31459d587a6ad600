/** The commands that judge one submission, in order. Fresh and warm isolates get the same ones. */
import type ivm from 'isolated-vm';
import type { ChildOutcome, ChildReply, JudgeRequest } from './child-protocol.ts';
import type { RealmCommand, RealmReply } from './realm-protocol.ts';
import { describeThrownOut } from './thrown-out.ts';

/** Sends the realm a command, with the submission if the command is `open`. */
export type Ask = (command: RealmCommand, submission?: ivm.Reference) => Promise<RealmReply>;

/** Milliseconds between two reports of progress. */
const progressPauseMs = 50;
/** Calls of the realm over one judging: often enough to show progress, and the same number on any machine. */
const slices = 40;

/** Takes one submission from `open` to its outcome. Throws if the isolate is gone. */
export async function converse(
  isolate: ivm.Isolate,
  ask: Ask,
  module: ivm.Reference,
  request: JudgeRequest,
  report: (progress: ChildReply) => void,
): Promise<ChildOutcome> {
  const { seed, limits, work } = request;
  const progress = { schedules: 0 };
  try {
    const opened = await ask(
      { kind: 'open', seed, consoleUnits: work.kind === 'run' ? limits.consoleKib * 1024 : 0 },
      module,
    );
    const last =
      opened.kind !== 'opened'
        ? opened
        : work.kind === 'run'
          ? await ask({ kind: 'run', seed })
          : await grade(ask, request, work.schedules, progress, report);
    if (JSON.stringify(last).length > limits.answerKib * 1024) return { kind: 'long-winded' };
    const console = work.kind === 'run' ? await printed(ask) : '';
    const outcome = outcomeOf(last, progress.schedules, console);
    return outcome.kind === 'concluded' && opened.kind === 'opened' ? { ...outcome, texts: opened.texts } : outcome;
  } catch (error) {
    if (isolate.isDisposed) throw error;
    // The realm catches every error during a command, so this one came from a later microtask.
    const { error: thrown, ...at } = describeThrownOut(error);
    return {
      kind: 'crashed',
      error: `Unhandled promise rejection. ${thrown}`,
      ...at,
      schedules: progress.schedules,
      console: work.kind === 'run' ? await printed(ask) : '',
    };
  }
}

async function grade(
  ask: Ask,
  { seed }: JudgeRequest,
  schedules: number,
  progress: { schedules: number },
  report: (progress: ChildReply) => void,
): Promise<RealmReply> {
  const count = Math.ceil(schedules / slices);
  let reportedAt = performance.now();
  for (;;) {
    const explored = await ask({ kind: 'explore', seed, schedules, count });
    if (explored.kind !== 'explored') return explored;
    progress.schedules = explored.schedules;
    if (explored.finished) return ask({ kind: 'conclude' });
    if (performance.now() - reportedAt < progressPauseMs) continue;
    reportedAt = performance.now();
    report({ kind: 'progress', schedules: explored.schedules, of: schedules });
  }
}

function outcomeOf(reply: RealmReply, schedules: number, console: string): ChildOutcome {
  switch (reply.kind) {
    case 'concluded':
    case 'unfit':
      return reply;
    case 'starved':
      return { kind: 'memory' };
    case 'ran':
      return { ...reply, console };
    case 'crashed':
      return { ...reply, schedules, console };
    default:
      throw new Error(`The realm answered ${reply.kind} instead of concluding`);
  }
}

async function printed(ask: Ask): Promise<string> {
  const reply = await ask({ kind: 'console' }).catch(() => undefined);
  return reply?.kind === 'printed' ? reply.text : '';
}
