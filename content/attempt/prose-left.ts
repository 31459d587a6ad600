/** Decides whether an attempt's end has saved prose to submit. Pure. */
import type { Prose } from '#contract/attempt/draft.ts';
import type { Kata } from '../kata-definition/kata.ts';

export interface SavedProse {
  /** The last draft saved in time. */
  draft: { prose: Prose | null; savedAt: Date };
  /** The learner's last writing in the attempt. */
  writing: { prose: unknown; createdAt: Date } | null;
}

export interface ProseLeft {
  kind: 'argument' | 'analysis';
  prose: Prose;
}

/** Skips prose that is blank, was already submitted, or is older than the last writing. */
export function proseLeft({ prose: kind }: Pick<Kata, 'prose'>, { draft, writing }: SavedProse): ProseLeft | null {
  if (kind === undefined || draft.prose === null) return null;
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
