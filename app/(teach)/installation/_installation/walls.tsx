/** The sandbox's walls, as each worker found them when it started. */
import { Check, TriangleAlert } from 'lucide-react';
import type { Figures } from '#server/summaries/installation/figures.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Section } from './section.tsx';

/** More columns than this do not fit, so further workers get further tables. */
const columns = 2;

export function Walls({ workers }: Pick<Figures, 'workers'>) {
  const all = workers.flatMap(({ walls }) => walls);
  const names = [...new Set(all.map(({ name }) => name))];
  const held = all.filter(({ holds }) => holds).length;
  const firsts = workers.map((_, index) => index).filter((index) => index % columns === 0);
  return (
    <Section title="Sandbox walls" aside={all.length > 0 && `${held} of ${all.length} hold`}>
      {all.length === 0 ? (
        <p className="py-2 text-13 text-ink-3">No worker has checked them yet.</p>
      ) : (
        firsts.map((first) => (
          <WallTable key={first} names={names} workers={workers.slice(first, first + columns)} first={first} />
        ))
      )}
    </Section>
  );
}

function WallTable({ names, workers, first }: Pick<Figures, 'workers'> & { names: string[]; first: number }) {
  return (
    <table className="ledger ledger-dense w-full">
      <LedgerHead columns={['Wall', ...workers.map((_, index) => [`Worker ${first + index + 1}`, 'w-24'] as const)]} />
      <tbody>
        {names.map((name) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {workers.map(({ id, walls }) => (
              <td key={id}>
                <WallStatus holds={walls.find((wall) => wall.name === name)?.holds} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function WallStatus({ holds }: { holds: boolean | undefined }) {
  if (holds === undefined) return <span className="text-ink-3">not checked</span>;
  return (
    <Status tone={holds ? 'held' : 'caution'} glyph={holds ? Check : TriangleAlert} small>
      {holds ? <span className="font-normal text-ink-2">holds</span> : 'missing'}
    </Status>
  );
}
