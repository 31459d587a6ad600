import type { Metadata } from 'next';
import type { Kata } from '#content/kata-definition/kata.ts';
import { now } from '#domain/clock.ts';
import { listHistory } from '#domain/work/history/attempts.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { selectKata, selectPersonalKatas } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { DayTable } from '#ui/history/day-table.tsx';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { titled } from '#ui/shell/titled.ts';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { EntryCells, heads } from './_history/entry-cells.tsx';
import { HistoryFrame } from './_history/history-frame.tsx';

type Query = Record<'kata' | 'after', string | string[] | undefined>;

export async function generateMetadata({ searchParams }: { searchParams: Promise<Query> }): Promise<Metadata> {
  const [{ kata }, actor] = await Promise.all([searchParams, requireActor()]);
  return titled('History', (await selectKata(actor, String(kata)))?.title);
}

export default async function HistoryPage({ searchParams }: { searchParams: Promise<Query> }) {
  const [query, actor] = await Promise.all([searchParams, requireActor()]);
  const katas = await selectPersonalKatas(actor);
  // An invalid filter or cursor shows everything from the top.
  const chosen = typeof query.kata === 'string' ? await selectKata(actor, query.kata) : undefined;
  const kata = chosen?.slug;
  const after = typeof query.after === 'string' ? query.after : undefined;
  const { entries, next, hidden } = await listHistory(asViewer(actor), { kata, after });
  const titles = await selectIncidentTitles(actor);
  const at = now().getTime();
  return (
    <HistoryFrame katas={katas.all} kata={kata}>
      <div className="mt-6 grid gap-6 empty:hidden">
        <HiddenNotes hidings={hidden} titleOf={katas.titleOf} />
      </div>
      {entries.length === 0 ? (
        hidden.length === 0 && <Empty kata={chosen} beyond={after !== undefined} />
      ) : (
        <DayTable
          caption="Attempts and written work, newest first"
          heads={heads}
          now={at}
          rows={entries.map((entry) => ({
            id: entry.kind === 'attempt' ? entry.attempt.id : entry.writing.id,
            at: entry.at.getTime(),
            cells: <EntryCells entry={entry} katas={katas} titles={titles} now={at} />,
          }))}
        />
      )}
      <p className="mt-6 flex gap-2">
        {after !== undefined && (
          <Link className={buttonClass()} href={kata ? `/attempts?kata=${kata}` : '/attempts'}>
            Newest
          </Link>
        )}
        {next && (
          <Link
            className={buttonClass()}
            href={`/attempts?${new URLSearchParams({ ...(kata && { kata }), after: next }).toString()}`}
          >
            Older
          </Link>
        )}
      </p>
    </HistoryFrame>
  );
}

function Empty({ kata, beyond }: { kata: Kata | undefined; beyond: boolean }) {
  return (
    <div className="mt-10 flex items-center gap-6">
      <EmptyRing size={80} />
      <div>
        <p className="max-w-[48ch] text-ink-2">
          {beyond
            ? 'No older entries.'
            : 'No attempts yet. Each attempt will appear here with its saved versions, submissions and verdicts.'}
        </p>
        <p className="mt-3">
          <Link className={buttonClass({ look: 'primary' })} href={kata ? `/katas/${kata.slug}` : '/katas'}>
            {kata ? `Open ${kata.title}` : 'Choose a kata'}
          </Link>
        </p>
      </div>
    </div>
  );
}
