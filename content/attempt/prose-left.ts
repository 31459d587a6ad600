/**
 * Decides which saved but unsubmitted work to submit when an attempt ends. Pure: the site calls it when a learner ends
 * the attempt, and a worker when time runs out.
 */
import type { Prose } from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';

export interface SavedWork {
  /** The last draft saved in time. Null if there is none. */
  draft: { language: Language | null; source: string; prose: Prose | null; savedAt: Date } | null;
  /** The learner's last submission in the attempt. */
  submission: { language: Language; source: string; createdAt: Date } | null;
  /** Set if the deadline has already submitted code, which a slow save may have outdated. */
  byDeadline?: { language: Language; source: string } | null;
  /** The learner's last writing in the attempt. */
  writing: { prose: unknown; createdAt: Date } | null;
  /** The editor's initial text. */
  untouched: Partial<Record<Language, string>>;
}

export interface LeftToSubmit {
  code: { language: Language; source: string } | null;
  prose: { kind: 'argument' | 'analysis'; prose: Prose } | null;
}

/** Skips work that was already submitted, an untouched starter, and a draft that a later submission has superseded. */
export function leftToSubmit(kata: Pick<Kata, 'prose'>, work: SavedWork): LeftToSubmit {
  return { code: codeLeft(work), prose: proseLeft(kata, work) };
}

function codeLeft({ draft, submission, byDeadline, untouched }: SavedWork): LeftToSubmit['code'] {
  if (draft === null || draft.language === null) return null;
  const { language, source } = draft;
  if (source.trim() === '' || source === untouched[language]) return null;
  if (submission !== null && submission.createdAt >= draft.savedAt) return null;
  const last = byDeadline ?? submission;
  return last?.language === language && last.source === source ? null : { language, source };
}

function proseLeft({ prose: kind }: Pick<Kata, 'prose'>, { draft, writing }: SavedWork): LeftToSubmit['prose'] {
  if (kind === undefined || draft === null || draft.prose === null) return null;
  const { prose } = draft;
  const fields = kind === 'argument' ? { argument: prose['argument'] ?? '' } : prose;
  if (!holdsText(fields)) return null;
  if (writing !== null && (writing.createdAt >= draft.savedAt || sameValue(fields, writing.prose))) return null;
  return { kind, prose: fields };
}

/** Choosing an incident doesn't count as writing. */
const holdsText = ({ incident: _incident, ...fields }: Prose): boolean =>
  Object.values(fields)
    .flat()
    .some((text) => text !== null && text.trim() !== '');

/** Compares JSON values, ignoring the order of keys. */
const sameValue = (left: unknown, right: unknown): boolean => canonical(left) === canonical(right);

const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, inner: unknown) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  ) ?? '';
