/** How many learners each group has. Each figure leads to its list. */
import type { RoomRow } from '#server/summaries/room/select-room.ts';
import { groupOf, groups, groupTitles } from './groups.ts';

export function RoomCounts({ rows, waiting }: { rows: readonly RoomRow[]; waiting: number }) {
  const byGroup = Map.groupBy(rows, groupOf);
  const counts = [
    { id: 'waiting', title: 'Waiting', count: waiting },
    ...groups.map((id) => ({ id, title: groupTitles[id], count: byGroup.get(id)?.length ?? 0 })),
  ].filter(({ id, count }) => id !== 'exempt' || count > 0);
  return (
    <ul aria-label="Counts" className="room-counts">
      {counts.map(({ id, title, count }) => (
        <li key={id} aria-live={id === 'waiting' ? 'polite' : undefined} aria-atomic>
          <a href={count > 0 ? `#${id}` : undefined} data-urgent={id === 'waiting' || id === 'silent'}>
            <b>{count}</b> {title}
          </a>
        </li>
      ))}
    </ul>
  );
}
