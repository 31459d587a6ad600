/** Builds a working folder in Java or Rust, and judges it behind its driver. */
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { languageName } from '#contract/language/local-languages.ts';
import { printable } from '#contract/text/sanitise.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { stopSignal } from '#ops/server/stop-signal.ts';
import { gradeCommand } from '../grade/exec.ts';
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
  const { verdict } = await gradeCommand({ ...request, command: built.command }, folder, { language, source });
  return { verdict, notes: [] };
}

/** Nothing was played, as when the judge itself fails. */
const rejection = (kata: string, { message, line }: CompileError): Verdict =>
  verdictSchema.parse({ ...internalErrorVerdict({ id: '', kata }), kind: 'rejected', reason: 'syntax', message, line });
