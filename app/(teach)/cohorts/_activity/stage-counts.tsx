/** How many learners stand at each stage, in the katas that someone is still building. An exam's are in its room. */
import type { BoardCell, BoardColumn, BoardTable } from '#server/summaries/board/board.ts';

export function StageCounts({ columns, rows }: BoardTable) {
  const shared = rows.map(({ work }) => work).filter((work) => work !== null);
  const katas = columns
    .map((column, index) => ({ column, cells: shared.map(({ cells }) => cells[index]!) }))
    .filter(({ column, cells }) => !column.room && column.stages.length > 0 && cells.some(isBuilding));
  if (katas.length === 0) return <p className="py-3 text-13 text-ink-3">No one is partway through a kata.</p>;
  return katas.map(({ column, cells }) => <KataCounts key={column.id} column={column} cells={cells} />);
}

const isBuilding = ({ tries, stage }: BoardCell): boolean => tries > 0 && stage !== 'passed';

function KataCounts({ column: { title, stages }, cells }: { column: BoardColumn; cells: readonly BoardCell[] }) {
  const building = cells.filter(isBuilding);
  const byStage = Map.groupBy(building, ({ stage }) => stage);
  const lines = [
    ...stages.map((name, index) => ({ name, number: index + 1, here: byStage.get(index) })),
    { name: 'Stage not known', number: null, here: byStage.get(null) },
  ];
  return (
    <div role="group" aria-label={`Stages of ${title}`}>
      <div className="needs-head">
        <h3>{title}</h3>
        <span className="text-ink-3">{cells.filter(({ stage }) => stage === 'passed').length} passed</span>
      </div>
      <ul className="stage-counts">
        {lines.map(
          ({ name, number, here }) =>
            here && (
              <li key={name}>
                <span className="text-12 text-ink-3">{number && `${number} of ${stages.length}`}</span>
                <span>{name}</span>
                <span className="meter">
                  <i style={{ width: `${Math.round((100 * here.length) / building.length)}%` }} />
                </span>
                <span className="num">
                  {here.length}
                  <span className="sr-only"> {here.length === 1 ? 'learner' : 'learners'}</span>
                </span>
              </li>
            ),
        )}
      </ul>
    </div>
  );
}
