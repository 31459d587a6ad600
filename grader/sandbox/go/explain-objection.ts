/** Adds what to do to an objection, if the cause lies in how the code was copied or saved. */
import { characterAdvice, pasteMistake } from '../paste-mistakes.ts';
import { wrongLanguage } from '../wrong-language.ts';
import type { Objection } from './objections.ts';

/** Only a source that does not parse gets here, so a wrong guess can never fail a correct solution. */
export function explainObjection(objection: Objection, source: string): Objection {
  const mistake = pasteMistake(source);
  if (mistake) return { reason: objection.reason, ...mistake };
  const mismatch = wrongLanguage(source, 'go');
  if (mismatch) return { ...objection, message: mismatch };
  const { message, line = 0, column = 1 } = objection;
  const advice = adviceFor(source.split('\n')[line - 1]?.[column - 1] ?? '', message);
  return advice ? { ...objection, message: `${message}. ${advice}` } : objection;
}

function adviceFor(character: string, message: string): string | undefined {
  if (/(?![ \t\r])\s/.test(character))
    return 'This is a special space, as web pages use. Replace each one with a plain space.';
  if (message.includes('package statement must be first')) return 'Begin your file with “package solution”.';
  return characterAdvice(character);
}
