/** How the change log names an assignment, and words its terms. Dates are in the cohort's time zone. */
import type { WallDates } from '#content/course/course.ts';
import { dateNames, fieldOf, termNames, type Field } from '#content/course/terms.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { ChangeOf } from '#domain/change/changes.ts';

type Saved = ChangeOf<'assignment-saved'>['detail'];
type Difference = Saved['terms'][number];

/** An entry's detail with its kata's title, as the reader may know it. */
export type Titled<Detail> = Detail & { kataTitle: string };

export const assignmentName = ({ kataTitle, title = kataTitle }: Titled<Pick<Saved, 'title'>>): string =>
  title === kataTitle ? title : `“${title}”`;

export const languagesText = (ids: readonly string[]): string =>
  ids.map((id) => languageTraits[id as Language]?.name ?? id).join(', ') || 'all';

export const wallText = (wall: string | null): string => wall?.replace('T', ' ') ?? 'none';

export const datesText = (dates: Partial<WallDates>): string =>
  dateNames.flatMap((name) => (dates[name] ? `${name} ${wallText(dates[name])}` : [])).join(', ');

export function savedWords({ isNew, terms, ...about }: Titled<Saved>): string {
  const name = assignmentName(about);
  const kata = about.kataTitle;
  const subject = isNew ? `Added ${name === kata ? name : `${name} (${kata})`} to the course` : `Changed ${name}`;
  const listed = terms.filter(({ term }) => !isNew || term !== 'title').map((one) => differenceText(one, isNew));
  return listed.length === 0 ? subject : `${subject}: ${listed.join('; ')}`;
}

/** An entry may name a term that this version no longer has. */
function differenceText({ term, from = null, to }: Difference, isNew: boolean): string {
  const known = termNames.find((name) => name === term);
  const { label, input }: Field = known ? fieldOf(known) : { label: term, input: 'text' };
  if (to === undefined) return `${label} ${isNew ? 'set' : 'changed'}`;
  if (isNew || typeof to === 'boolean') return `${label} ${valueText(to, input)}`;
  return `${label} from ${valueText(from, input)} to ${valueText(to, input)}`;
}

function valueText(value: Exclude<Difference['to'], undefined>, input: Field['input']): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return input === 'date' ? wallText(value) : `“${value}”`;
  return languagesText(value);
}
