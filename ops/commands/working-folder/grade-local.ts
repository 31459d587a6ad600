/** Builds a working folder in Java or Rust, and judges it behind its driver. */
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { languageName } from '#contract/language/local-languages.ts';
import { printable } from '#contract/text/sanitise.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { stoppedLine } from '#grader/exec/driver-trouble.ts';
import { stopSignal } from '#ops/server/stop-signal.ts';
import { gradeCommand, stderrLines } from '../grade/exec.ts';
import type { LocalRequest } from '../grade/read-command.ts';
import { showStatus } from '../grade/status-line.ts';
import { build, type CompileError } from './build.ts';

/** `notes` are the lines that follow the verdict. */
export async function gradeLocal(
  { language, source, built: working, ...request }: LocalRequest,
  folder?: JudgedKata,
): Promise<{ verdict: Verdict; notes: string[] }> {
  showStatus(`Building your ${languageName(language)} …`);
  const built = await build(working, language, stopSignal()).finally(() => showStatus(''));
  if (built.kind === 'error')
    return { verdict: rejection(request.kata, built), notes: [printable(built.output.trimEnd(), 20_000)] };
  const { verdict, stderr } = await gradeCommand({ ...request, command: built.command }, folder, { language, source });
  // What a node prints is part of the verdict, so this comes from the runtime. The driver's own line has been used.
  const lastWords = stderr.replace(stoppedLine, '').trim();
  return { verdict, notes: verdict.kind === 'crashed' && lastWords !== '' ? stderrLines(lastWords) : [] };
}

/** Nothing was played, as when the judge itself fails. */
const rejection = (kata: string, { message, line }: CompileError): Verdict =>
  verdictSchema.parse({ ...internalErrorVerdict({ id: '', kata }), kind: 'rejected', reason: 'syntax', message, line });
