/** Incidents with their ticks, and how many learners have analysed each. */
import { useId } from 'react';
import { Checkbox } from '#app/(teach)/cohorts/_forms/checkbox.tsx';
import type { Choosable } from '#content/course/incident-choice.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';

export interface ChoiceRow extends Choosable {
  name: string;
  /** The report's title. Null for an own incident, which has only a name. */
  report: string | null;
  /** The address of an own incident's form. Null for an assistant too. */
  edit: string | null;
  ticked: boolean;
  analysedBy: number;
}

interface ChoiceTableProps {
  rows: readonly ChoiceRow[];
  onTick(rows: readonly ChoiceRow[], ticked: boolean): void;
}

export function ChoiceTable({ rows, onTick }: ChoiceTableProps) {
  return (
    <table className="ledger incidents mt-2 table-fixed">
      <LedgerHead
        columns={[
          'Incident',
          ['Analysed by', 'num w-24 max-wide:hidden'],
          [<span className="sr-only">Links</span>, 'w-24 max-wide:w-12'],
        ]}
      />
      <tbody>
        {rows.map((row) => (
          <Row key={row.slug} row={row} onTick={onTick} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ row, onTick }: { row: ChoiceRow } & Pick<ChoiceTableProps, 'onTick'>) {
  const { slug, name, report, edit, ticked, withdrawn, analysedBy } = row;
  const id = useId();
  return (
    <tr>
      <th scope="row">
        <label className="flex items-start gap-3 wrap-anywhere">
          <Checkbox className="mt-0.5" checked={ticked} onTick={(on) => onTick([row], on)} />
          <span className="min-w-0">
            <bdi id={id} className="font-medium">
              {name}
            </bdi>
            {withdrawn && <span className="tag ml-2">Withdrawn</span>}
            {report && <span className="block text-12 text-ink-3">{report}</span>}
            {analysedBy > 0 && <span className="block text-12 text-ink-2 wide:hidden">Analysed by {analysedBy}</span>}
          </span>
        </label>
      </th>
      <td className={`num max-wide:hidden ${analysedBy === 0 ? 'text-ink-3' : ''}`}>{analysedBy}</td>
      <td>
        <span className="flex flex-wrap justify-end gap-x-3 gap-y-2">
          {edit && (
            <Link href={edit} aria-describedby={id}>
              Edit
            </Link>
          )}
          <Link href={`/katas/outage-postmortem/${slug}`} aria-describedby={id}>
            View
          </Link>
        </span>
      </td>
    </tr>
  );
}
