/** The accounts that were found, one line each. */
import type { PersonRow } from '../../../_server/account/people.ts';
import { AccountLine } from './account-line.tsx';

export function AccountTable({ rows, own }: { rows: readonly PersonRow[]; own: string }) {
  return (
    <table className="ledger mt-3">
      <thead>
        <tr>
          <th scope="col">Name</th>
          <th scope="col" className="max-wide:hidden">
            Email
          </th>
          <th scope="col" className="max-wide:hidden">
            Role
          </th>
          <th scope="col" className="num max-wide:hidden">
            Submissions
          </th>
          <th scope="col" className="num max-wide:hidden">
            Joined
          </th>
          <th scope="col">
            <span className="sr-only">Password and account</span>
          </th>
        </tr>
      </thead>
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
