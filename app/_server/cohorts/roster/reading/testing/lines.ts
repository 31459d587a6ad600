/** Sums up a reading in a line per row, so that a table of layouts stays short. */
import type { Read } from '../read-roster.ts';

/** "Nneka Okafor <nokafor@campus.example> #1001 §A", or "Tomás Ruiz: Dropped" for a row that is set aside. */
export function linesOf(read: Read): string[] {
  if (read.kind !== 'read') return [read.message];
  const { rows, layout } = read.reading;
  const asked = layout?.taken.email === null ? [`asks ${layout.rivals.join(' or ')}`] : [];
  const lines = rows.map(({ name, email, studentId, section, aside }) =>
    aside
      ? `${name}: ${aside.reason}`
      : `${name} <${email}>${studentId ? ` #${studentId}` : ''}${section ? ` §${section}` : ''}`,
  );
  return [...asked, ...lines];
}

// The addresses of the invented people, and the people as they should be read.
export const n = 'nokafor@campus.example';
export const t = 'truiz@campus.example';
export const d = 'dwhitlock@campus.example';
export const nneka = `Nneka Okafor <${n}>`;
export const tomas = `Tomás Ruiz <${t}>`;
export const dale = `Dale Whitlock <${d}>`;
