/** The accounts that were found, one line each. */
import type { PersonRow } from '#server/people/account/people.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { AccountLine } from './account-line.tsx';

export function AccountTable({ rows, own }: { rows: readonly PersonRow[]; own: string }) {
  return (
    <table className="ledger mt-3">
      <LedgerHead
        columns={[
          'Name',
          ['Email', 'max-wide:hidden'],
          ['Role', 'max-wide:hidden'],
          ['Submissions', 'num max-wide:hidden'],
          ['Joined', 'num max-wide:hidden'],
          [<span className="sr-only">Password and account</span>],
        ]}
      />
      <tbody>
        {rows.map(({ createdAt, removedAt, passwordAskedAt, linkMadeAt, ...row }) => (
          <AccountLine
            key={row.id}
            account={{
              ...row,
              sinceMs: createdAt.getTime(),
              removedMs: removedAt?.getTime() ?? null,
              askedMs: passwordAskedAt?.getTime() ?? null,
              linkMadeMs: linkMadeAt?.getTime() ?? null,
              own: row.id === own,
            }}
          />
        ))}
      </tbody>
    </table>
  );
}
