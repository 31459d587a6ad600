/**
 * What the compiler may say while the contract is hidden. Its messages quote the contract's names and signatures, and a
 * mark alone would confirm a guess, so only those pass that cannot concern it. Pure.
 */
import type { Inspection } from '#contract/language/inspection.ts';

const ownMistakes = [
  /^syntax error\b/,
  /^(newline in (string|rune literal)|(string|comment) not terminated|invalid character )/,
  /^(You cannot import|Your file must begin|This comment is a directive|The compiler ran out)\b/,
  /^declared and not used: [\p{L}\p{Nd}_]+$/u,
  /^"[^"]+" imported (as \S+ )?and not used$/,
  /^missing return$/,
  /^no new variables on left side of :=$/,
];

const undefinedName = /^undefined: [\p{L}\p{Nd}_]+$/u;
/** With such an import, a bare name may be the contract's. */
const dotImport = /\.\s*["`]dojo\//;

export function withoutContract({ problems, formatted }: Inspection): Inspection {
  const namesAreOwn = formatted !== null && !dotImport.test(formatted);
  const own = problems.filter(
    ({ message }) =>
      ownMistakes.some((mistake) => mistake.test(message)) || (namesAreOwn && undefinedName.test(message)),
  );
  // A source that does not parse must never look free of problems.
  const unworded = problems.slice(0, 1).map((problem) => ({ ...problem, message: 'syntax error' }));
  return { problems: own.length === 0 && formatted === null ? unworded : own, formatted };
}
