/** The backups that hold a person, and when each goes. */
import { counted } from '#contract/text/counted.ts';
import type { Copy } from '#server/people/erasure/copies.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';

const doubts = {
  backup: null,
  unreadable: 'The site can’t read this, so it may hold them.',
  'set-aside': 'A database that was set aside. It may hold them.',
};

function summaryOf(copies: Copy[] | null): string {
  if (copies === null)
    return 'The site is still reading the backups. Reload in a moment, and check BACKUP_DIR if this stays.';
  const here =
    copies.length === 0
      ? 'No backup in BACKUP_DIR or DATA_DIR holds them.'
      : 'Erasure doesn’t change these. If you restore one afterwards, the site erases the account again before it opens.';
  return `${here} Check any copies that you keep in subfolders or elsewhere.`;
}

export function Copies({ copies }: { copies: Copy[] | null }) {
  return (
    <section className="mt-8">
      <h2>Backups that hold them</h2>
      <p className="mt-1 text-ink-2">{summaryOf(copies)}</p>
      {copies !== null && copies.length > 0 && (
        <table className="ledger mt-2">
          <LedgerHead columns={['Backup', ['Goes', 'w-1/3']]} />
          <tbody>
            {copies.map(({ path, kind, goesAfter }) => (
              <tr key={path}>
                <th scope="row" className="py-2">
                  {path}
                  <span className="block text-12 text-ink-3">{doubts[kind]}</span>
                </th>
                <td className={goesAfter === null ? 'text-ochre' : 'text-ink-2'}>
                  {goesAfter === null
                    ? 'When you delete it'
                    : `By itself, after ${counted(goesAfter, 'more daily backup')}`}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
