/** Why terms that are each valid cannot be saved together. Pure: the form and the server refuse with the same words. */
import type { TermName, Terms, TermsKata } from './terms.ts';

export interface Fault {
  /** The term to correct. */
  term: TermName;
  message: string;
}

/** In one course, with the removed ones. */
export const assignmentsMax = 50;

export const noLanguageWords = 'Tick at least one language.';

const folded = (title: string): string => title.normalize('NFKC').toLowerCase();

export const isTaken = (title: string, titles: readonly string[]): boolean =>
  titles.some((other) => folded(other) === folded(title));

/** In the order of the form. `titles` are those of the course's other assignments. */
export function faultsOf(terms: Terms, kata: TermsKata, titles: readonly string[]): Fault[] {
  const { title, languages, supervised, opens, due, closes, examMinutes } = terms;
  const earnsNothing = languages.length > 0 && !kata.languages.some((one) => languages.includes(one));
  const checks: [isFault: boolean, TermName, string][] = [
    [title === '', 'title', 'Enter a title.'],
    [isTaken(title, titles), 'title', 'Another assignment has this title. Choose a different one.'],
    [earnsNothing, 'languages', noLanguageWords],
    [supervised && opens === null, 'opens', 'Enter when the exam opens.'],
    [opens !== null && due !== null && due <= opens, 'due', 'It must be due after it opens.'],
    [supervised && closes === null, 'closes', 'Enter when the exam closes.'],
    [opens !== null && closes !== null && closes <= opens, 'closes', 'It must close after it opens.'],
    [due !== null && closes !== null && closes < due, 'closes', 'It can’t close before it is due.'],
    [supervised && examMinutes === null, 'examMinutes', 'Enter how many minutes the exam lasts.'],
  ];
  return checks.filter(([isFault]) => isFault).map(([, term, message]) => ({ term, message }));
}
