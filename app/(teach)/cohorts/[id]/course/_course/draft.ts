/** An assignment's terms as they are typed. It knows a term only by its kind of input. Pure. */
import { faultsOf, noLanguageWords, type Fault } from '#content/course/faults.ts';
import { applying, defaultTerms, fieldOf, termNames, termsFrom, termsSchema } from '#content/course/terms.ts';
import type { TermName, Terms, TermsKata } from '#content/course/terms.ts';

/** A date is its day and its time with a `T` between them, and either may be empty. Null languages: none is ticked. */
export type Draft = {
  [Name in TermName]: Terms[Name] extends boolean
    ? boolean
    : Terms[Name] extends readonly unknown[]
      ? Terms[Name] | null
      : string;
};

export function draftOf(terms: Terms): Draft {
  const typed = (value: Terms[TermName]) => (typeof value === 'number' ? String(value) : (value ?? ''));
  return Object.fromEntries(termNames.map((name) => [name, typed(terms[name])])) as Draft;
}

export function partsOf(name: TermName, typed: string): { day: string; time: string } {
  const [day = '', time = fieldOf(name).time ?? ''] = typed.split('T');
  return { day, time };
}

/** Not yet checked. */
export function valueOf(draft: Draft, name: TermName): unknown {
  const typed = draft[name];
  if (typeof typed !== 'string') return typed;
  const { input, unit, time: usual } = fieldOf(name);
  const text = typed.trim();
  if (input === 'date') {
    const { day, time } = partsOf(name, text);
    return day ? `${day}T${time || usual}` : null;
  }
  if (input === 'text') return text || defaultTerms[name];
  if (text === '') return null;
  const digits = unit && text.endsWith(unit) ? text.slice(0, -unit.length).trim() : text;
  return /^\d+(,\d{3})*$/.test(digits) ? Number(digits.replaceAll(',', '')) : NaN;
}

/** A term that cannot be read has a fault, and its default. `titles` are those of the course's other assignments. */
export function readDraft(draft: Draft, kata: TermsKata, titles: readonly string[]): { terms: Terms; faults: Fault[] } {
  const typed = termsFrom((name) => valueOf(draft, name));
  const given = applying(typed, kata);
  const unread: Fault[] = [];
  const terms = termsFrom((term) => {
    const { data, error } = termsSchema.shape[term].safeParse(given[term]);
    if (!error) return data;
    unread.push({ term, message: fieldOf(term).input === 'languages' ? noLanguageWords : error.issues[0]!.message });
    return defaultTerms[term];
  });
  return { terms, faults: [...unread, ...faultsOf(terms, kata, titles)] };
}
