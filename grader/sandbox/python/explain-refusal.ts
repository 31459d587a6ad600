/** Adds what to do to a refusal of the interpreter's, if the cause lies in how the code was copied or saved. */
import type { Rejection } from '../engine.ts';
import { characterAdvice, pasteMistake, wrongLanguage } from '../paste-mistakes.ts';

const docstrings = /("""|''')[^]*?(?:\1|$)/g;

/** Only a refused source gets here, so a wrong guess can never fail a correct solution. */
export function explainRefusal(refusal: Rejection, source: string): Rejection {
  const mistake = pasteMistake(source, docstrings);
  if (mistake) return { kind: 'rejected', reason: refusal.reason, ...mistake };
  if (refusal.reason !== 'syntax') return refusal;
  const mismatch = wrongLanguage(source, 'python');
  if (mismatch) return { ...refusal, message: mismatch };
  const message = /[.?]$/.test(refusal.message) ? refusal.message : `${refusal.message}.`;
  const advice = adviceFor(refusal, source.replace(/^\uFEFF/, '').split(/\r\n|[\n\r]/));
  return { ...refusal, message: advice ? `${message} ${advice}` : message };
}

function adviceFor({ message, line = 0, column = 1 }: Rejection, lines: readonly string[]): string | undefined {
  const text = lines[line - 1] ?? '';
  if (/^\s*(?:>>>|In \[\d+\]:)/.test(text))
    return 'Your code was copied from an interactive session. Remove the prompts and the output.';
  if (/(?![ \t\f])\s/.test(text[column - 1] ?? ''))
    return 'This is a special space, as web pages use. Replace each one with a plain space.';
  if (message.startsWith('TabError')) return 'Indent every line with spaces only.';
  const statements = lines.filter((one) => /^\s*[^\s#]/.test(one));
  if (message.startsWith('IndentationError') && statements.every((one) => /^\s/.test(one)))
    return 'All your code is indented. Select it and press Shift+Tab until its first line starts at the margin.';
  return characterAdvice(text[column - 1] ?? '');
}
