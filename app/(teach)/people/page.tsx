import type { Metadata } from 'next';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { listPeople } from '#server/people/account/people.ts';
import { listOpenErasures } from '#server/people/erasure/queries.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { AccountTable } from './_people/account-table.tsx';
import { Erasures } from './_people/erasures.tsx';
import { FindField } from './_people/find-field.tsx';
import { peopleHref, readView } from './_people/view.ts';

export const metadata: Metadata = { title: 'People' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

export default async function PeoplePage({ searchParams }: Props) {
  const actor = await requireOperator();
  const view = readView(await searchParams);
  const [people, erasures] = await Promise.all([listPeople(actor, view), listOpenErasures(actor)]);
  const left = people.found - people.rows.length;
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <h1>People</h1>
        <p className="mt-1 text-ink-2">{countWords(people)}</p>
        {people.waiting > 0 && (
          <p className="mt-1 text-ochre">
            <b>
              {people.waiting === 1
                ? '1 person has requested a password reset.'
                : `${people.waiting} people have requested a password reset.`}
            </b>{' '}
            Create a link and pass it on yourself.{' '}
            {mailIsOn() ? 'The site couldn’t email them one.' : 'This site doesn’t send email.'}
          </p>
        )}
        <Erasures {...erasures} />
        <FindField find={view.find} found={people.found} />
        {people.rows.length > 0 && <AccountTable rows={people.rows} own={actor.id} />}
        {left > 0 && (
          <p className="mt-4 text-13">
            <Link href={peopleHref({ ...view, most: view.most + 100 })} scroll={false} replace>
              Show {Math.min(left, 100)} more
            </Link>{' '}
            <span className="text-ink-3">of {left}</span>
          </p>
        )}
      </main>
    </>
  );
}

/** How many there are, in words. */
function countWords({ accounts, removed }: { accounts: number; removed: number }): string {
  const present = `${accounts.toLocaleString('en-GB')} ${accounts === 1 ? 'account' : 'accounts'}`;
  return removed === 0 ? `${present}.` : `${present}, plus ${removed.toLocaleString('en-GB')} removed.`;
}
