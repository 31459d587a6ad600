/** Says how the site reads cells that list several sections. */
import type { RosterRow } from '#contract/roster/row.ts';
import { sectionsAmong } from '#contract/roster/sections.ts';
import { listedNames } from '#ui/text/listed-names.ts';

/** A class may have a hundred project teams. */
const shownMax = 12;

/** Shows nothing if the sections are just the cells. */
export function ListedSections({ rows }: { rows: readonly RosterRow[] }) {
  const cells = new Set(rows.flatMap(({ section }) => section || []));
  const sections = sectionsAmong([...cells]);
  if (sections.length === cells.size && sections.every((name) => cells.has(name))) return null;
  const names = sections.slice(0, shownMax).map((name) => `“${name}”`);
  if (sections.length > shownMax) names.push(`${sections.length - shownMax} more`);
  return (
    <p className="my-3 text-13 wrap-anywhere text-ink-2">
      If a row lists several sections, that person belongs to each. You can set exam windows for {listedNames(names)}.
    </p>
  );
}
