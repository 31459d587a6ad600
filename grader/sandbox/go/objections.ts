/** Turns the builder's answer into what the learner must mend. Pure. */
import { type Problem, problemsMax } from '#contract/language/inspection.ts';
import { printable } from '#contract/text/sanitise.ts';
import type { Rejection } from '../engine.ts';
import type { Limits } from '../limits.ts';
import { characterAdvice, pasteMistake, wrongLanguage } from '../paste-mistakes.ts';
import { type Export, exportOnLine } from './binding.ts';
import { type BuilderAnswer, fileMib, type Finding } from './run-builder.ts';
import { instead } from './toolchain/importable.ts';

export type Objection = Omit<Rejection, 'kind'>;

export interface Submitted {
  source: string;
  /** The import path of the kata's contract. */
  contract: string;
  exports: readonly Export[];
  limits: Limits;
}

const messageUnitsMax = 500;

/** Empty if the source was built. Throws if a step failed for a reason that is not the source's. */
export function objectionsTo(answer: BuilderAnswer, submitted: Submitted): Objection[] {
  const lines = submitted.source.split('\n');
  return unpolished(answer, submitted)
    .slice(0, problemsMax)
    .map(({ reason, message, line, column = 1 }) => ({
      reason,
      message: printable(message, messageUnitsMax),
      ...(line !== undefined && positionIn(lines, line, column)),
    }));
}

export const asProblem = ({ message, line = 1, column = 1 }: Objection): Problem => ({ line, column, message });

/** Go counts a line's bytes, and an editor its UTF-16 units. */
function positionIn(lines: readonly string[], given: number, bytes: number): { line: number; column: number } {
  const line = Math.min(Math.max(given, 1), lines.length);
  return { line, column: Buffer.from(lines[line - 1]!).toString('utf8', 0, Math.max(bytes - 1, 0)).length + 1 };
}

function unpolished({ offences, unparsed, declared, stopped }: BuilderAnswer, submitted: Submitted): Objection[] {
  if (offences.length > 0) return offences.map((offence) => forbidden(offence, submitted.contract));
  if (!stopped) return unparsed ? [{ ...unparsed, reason: 'syntax', message: unparsed.text }] : [];
  const { step, exhausted, output } = stopped;
  const limit = exhausted === 'time' ? 'time' : `its ${submitted.limits.memoryMib} MiB of memory`;
  if (exhausted)
    return [tooLarge(`The compiler ran out of ${limit} on your code. Simplify its largest types and values.`)];

  const errors = errorsIn(output, step === 'compile' ? 'solution.go' : 'main.go');
  // Every import was checked, so one that fails shows damage to the library. A later line may be quoting the source.
  const isOurs = /^(?:could not import|internal compiler error)/.test(errors[0]?.text ?? '');
  if (step === 'compile' && errors.length > 0 && (unparsed || !isOurs))
    return errors.map((error) => ({ ...error, reason: 'syntax', message: error.text }));
  if (/file too large|too much data|symbol too large|function too big/.test(output))
    return [
      tooLarge(`Your program compiles to more than ${fileMib} MiB. Make its largest types and variables smaller.`),
    ];
  const unfit = submitted.exports.flatMap((one) => {
    const error = errors.find(({ line }) => exportOnLine(submitted.exports, line) === one);
    return error ? misdeclared(one, error.text, declared) : [];
  });
  if (step === 'bind' && unfit.length > 0 && !isOurs) return unfit;
  throw new Error(`Go’s ${step} step failed: ${output.slice(0, 2_000)}`);
}

export const tooLarge = (message: string): Objection => ({ reason: 'too-large', message });

/** An error's further lines are indented, as "have" and "want" are. */
function errorsIn(output: string, file: string): Omit<Finding, 'kind'>[] {
  return Array.from(output.matchAll(/^(?:\.\/)?(\w+\.go):(\d+)(?::(\d+))?: (.*(?:\n\t.*)*)/gm))
    .filter(([, name, , , text]) => name === file && text !== 'too many errors')
    .map(([, , line, column = '1', text]) => ({
      text: text!.replaceAll(/(?:\.\/)?solution\.go:(\d+)(?::\d+)?/g, 'line $1').replaceAll(/\n\t+/g, '; '),
      line: Number(line),
      column: Number(column),
    }));
}

function forbidden({ kind, text, line, column }: Finding, contract: string): Objection {
  const at = { line, column };
  if (kind === 'package') return { reason: 'syntax', message: 'Your file must begin with “package solution”.', ...at };
  if (kind === 'directive')
    return {
      reason: 'syntax',
      message: 'This comment is a directive, which the judge does not allow. Delete it.',
      ...at,
    };
  const advice = instead.get(text) ?? `Use "${contract}" and the standard packages that Help lists for Go.`;
  return {
    reason: 'import',
    message: `You cannot import ${JSON.stringify(text.slice(0, 100))} here. ${advice}`,
    ...at,
  };
}

function misdeclared({ name, declaration }: Export, error: string, declared: readonly Finding[]): Objection {
  const found = declared.find(({ kind, text }) => kind === 'name' && text === name);
  const reason = 'missing-export';
  if (!found) return { reason, message: `Your package does not declare ${name}. Add: ${declaration}` };
  // A function may return a type of the learner's own, and then one of that type's methods is at fault.
  const lack = /\(type (\*?solution\.\w+)\)( does not satisfy .*)/
    .exec(error)
    ?.slice(1)
    .join('')
    .replaceAll('solution.', '');
  const message = lack ? `${name} returns the wrong type: ${lack}` : `${name} must be declared as: ${declaration}`;
  return { reason, message, line: found.line, column: found.column };
}

/**
 * Adds what to do, if the cause lies in how the code was copied or saved. Only a source that does not parse gets here,
 * so a wrong guess can never fail a correct solution.
 */
export function explainObjection(objection: Objection, source: string): Objection {
  const mistake = pasteMistake(source);
  if (mistake) return { reason: objection.reason, ...mistake };
  const mismatch = wrongLanguage(source, 'go');
  if (mismatch) return { ...objection, message: mismatch };
  const { message, line = 0, column = 1 } = objection;
  const advice = lineEndAdvice(source) ?? adviceFor(source.split('\n')[line - 1]?.[column - 1] ?? '', message);
  return advice ? { ...objection, message: `${message}. ${advice}` } : objection;
}

/** Go reads a lone carriage return as a space, so one comment can swallow the whole file. */
const lineEndAdvice = (source: string): string | undefined =>
  /\r[^\r\n]/.test(source)
    ? 'In Go, a carriage return alone does not end a line. Save the file with LF or CRLF line endings.'
    : undefined;

function adviceFor(character: string, message: string): string | undefined {
  if (/(?![ \t\r])\s/.test(character))
    return 'This is a special space, as web pages use. Replace each one with a plain space.';
  if (message.includes('package statement must be first')) return 'Begin your file with “package solution”.';
  return characterAdvice(character);
}
