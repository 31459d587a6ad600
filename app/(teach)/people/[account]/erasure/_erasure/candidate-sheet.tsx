/** Who would be erased, what goes and what stays, and the two answers. */
import { visibleText } from '#content/words/visible-text.ts';
import { grouped } from '#contract/text/counted.ts';
import type { Preview, PreviewLine } from '#domain/erasure/preview.ts';
import type { Candidate } from '#server/people/erasure/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { DeclineForm, EraseForm } from './answers.tsx';
import { Copies } from './copies.tsx';

const columns = 'mt-8 grid grid-cols-2 gap-8 max-wide:grid-cols-1';

export function CandidateSheet({ id, name, email, removedAt, request, next }: Candidate & { id: string }) {
  return (
    <>
      <h1 className="mt-2">
        Erase <bdi>{visibleText(name)}</bdi>
      </h1>
      <p className="my-1 text-ink-2">
        <bdi>{email}</bdi>
        {request && (
          <>
            , requested <Moment ms={request.askedAt.getTime()} />
          </>
        )}
        {removedAt && (
          <>
            , removed <Moment ms={removedAt.getTime()} />
          </>
        )}
      </p>
      {request?.reason && <Told outcome={{ message: `Request declined: ${visibleText(request.reason)}` }} />}
      {next.kind === 'denied' ? (
        <p className="note mt-4">{next.message}</p>
      ) : (
        <>
          <Effects {...next.preview} />
          <Copies copies={next.copies} />
          <div className={`${columns} border-t border-line-strong pt-4`}>
            <EraseForm accountId={id} fingerprint={next.preview.fingerprint} />
            {request?.declinedAt === null && <DeclineForm accountId={id} />}
          </div>
        </>
      )}
    </>
  );
}

function Effects({ addresses, deleted, unnamed, untouched, invitations, untaught }: Preview) {
  return (
    <>
      {untaught.map(({ id, name }) => (
        <p key={id} className="note note-ochre mt-4">
          <span>
            <Link href={`/cohorts/${id}`} className="underline">
              <bdi>{visibleText(name)}</bdi>
            </Link>{' '}
            will have no instructor. Its written work waits until you appoint one.
          </span>
        </p>
      ))}
      <div className={columns}>
        <Counts title="Deleted" lines={deleted}>
          {`Their account, with its sessions and mail, and ${addresses.length === 1 ? 'the address' : 'the addresses'} ${visibleText(addresses.join(', '))}.`}
        </Counts>
        <Counts title="Kept, without their name" lines={unnamed}>
          {unnamed.length > 0
            ? 'Nobody else’s standing or grades change.'
            : 'Only a line in the change log, which says that you erased an account.'}
        </Counts>
      </div>
      {invitations.length > 0 && <RosterEntries invitations={invitations} />}
      <div className="mt-8">
        <Counts title="Out of reach" lines={untouched}>
          Exports, grades in other systems, delivered mail, copies in browsers, and their name wherever someone typed it
          into a text that stays.
        </Counts>
      </div>
    </>
  );
}

function RosterEntries({ invitations }: Pick<Preview, 'invitations'>) {
  return (
    <section className="mt-8">
      <h2>Roster entries that go</h2>
      <p className="mt-1 text-ink-2">If they joined with someone else’s link, replace that link first.</p>
      <ul className="mt-2 border-t border-line text-13">
        {invitations.map(({ id, name, email, cohort }) => (
          <li key={id} className="border-b border-line py-1.5">
            <bdi>{visibleText(name)}</bdi>, <bdi>{email}</bdi>, in{' '}
            <Link href={`/cohorts/${cohort.id}/people`} className="underline">
              <bdi>{visibleText(cohort.name)}</bdi>
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Counts({ title, lines, children }: { title: string; lines: PreviewLine[]; children: string }) {
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <p className="mt-1 text-ink-2">{children}</p>
      {lines.length > 0 && (
        <dl className="mt-2 border-t border-line text-13">
          {lines.map(({ label, count }) => (
            <div key={label} className="flex justify-between gap-4 border-b border-line py-1.5">
              <dt>{label}</dt>
              <dd className="shrink-0 tabular-nums">{grouped(count)}</dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}
