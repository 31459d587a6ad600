import { expect, test } from 'vitest';
import { listsSection, sectionsAmong } from './sections.ts';

test.for<[string, string[], string[]]>([
  ['Moodle’s groups', ['Tue', 'Thu', 'Team 1, Tue', 'Team 1, Thu', ''], ['Team 1', 'Thu', 'Tue']],
  ['Canvas’s sections', ['Lab 2', 'Lab 10', 'Lab 2 and Talk', 'Lab 2, Lab 10, and Talk'], ['Lab 2', 'Lab 10', 'Talk']],
  ['names that resemble lists', ['Mon, 10:00', 'Law and Ethics'], ['Law and Ethics', 'Mon, 10:00']],
  ['such a name in a list', ['Law and Ethics', 'Law and Ethics, Tue', 'Tue'], ['Law and Ethics', 'Tue']],
  ['a name that holds another', ['Law', 'Law and Ethics'], ['Ethics', 'Law', 'Law and Ethics']],
  ['lists alone', ['A, Tue', 'B, Tue'], ['A', 'A, Tue', 'B', 'B, Tue', 'Tue']],
  ['brackets', ['A (Mon, Wed)', 'B (Tue, Wed)'], ['A (Mon, Wed)', 'B (Tue, Wed)']],
  ['years', ['A 2026/27', 'B 2026/27'], ['A 2026/27', 'B 2026/27']],
])('an instructor is offered the sections in %s', ([, cells, names]) => {
  expect(sectionsAmong(cells)).toEqual(names);
  for (const name of names) expect(cells.some((cell) => listsSection(cell, name))).toBe(true);
});
