/** An exam's terms as the course form's fields. Pure: the form and the server read them alike. */
import { noExam, type ExamTerms } from './plan.ts';

type Fields = Readonly<Record<string, string>>;

export const examMinutesMax = 480;
export const roomCodeLengthMin = 4;
export const roomCodeLengthMax = 32;

/** NaN unless the text is a whole number within the limits. */
export const readMinutes = (text = ''): number =>
  /^\d+$/.test(text.trim()) && Number(text) >= 1 && Number(text) <= examMinutesMax ? Number(text) : NaN;

/** It must be easy to read out. Learners need not type its spaces, so those add no length. */
export const isRoomCode = (code: string): boolean =>
  /^[\p{L}\p{M}\p{N}\p{Pd}\p{Zs}−]+$/u.test(code) &&
  code.replaceAll(/\s/g, '').length >= roomCodeLengthMin &&
  code.length <= roomCodeLengthMax;

export const examFieldsOf = (kata: string, terms: ExamTerms): Fields => ({
  [`exam:${kata}`]: terms.examMinutes === null ? 'off' : 'on',
  [`minutes:${kata}`]: String(terms.examMinutes ?? ''),
  [`mode:${kata}`]: terms.examFromMemory ? 'from-memory' : 'timed',
  [`hints:${kata}`]: terms.examHints ? 'on' : 'off',
  [`code:${kata}`]: terms.roomCode ?? '',
});

export function examTermsIn(fields: Fields, kata: string): ExamTerms {
  if (fields[`exam:${kata}`] !== 'on') return noExam;
  const examFromMemory = fields[`mode:${kata}`] === 'from-memory';
  return {
    examMinutes: readMinutes(fields[`minutes:${kata}`]),
    examFromMemory,
    examHints: !examFromMemory && fields[`hints:${kata}`] === 'on',
    roomCode: fields[`code:${kata}`]?.trim() || null,
  };
}
