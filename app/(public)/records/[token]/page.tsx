import type { Metadata } from 'next';
import { headers } from 'next/headers';
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { countInWords } from '#content/standing/count-in-words.ts';
import { capitalised } from '#content/words/reading.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { addressOf } from '#server/requests/limit/address.ts';
import { inWords } from '#server/requests/limit/in-words.ts';
import { linkToken } from '#server/requests/request/link-token.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { publicUrl } from '#server/settings.ts';
import { selectSharedRecord, type CheckedRecord } from '#server/summaries/record/records.ts';
import { StatePage } from '#ui/shell/state-page.tsx';
import { RecordSheet } from './_record/record-sheet.tsx';

interface Params {
  params: Promise<{ token: string }>;
}

/** Cached per request, because each failed lookup counts against the visitor's address. */
const selectOnce = cache(async (token: string) => {
  // A record needs no account, but this sends one that sits an exam back to it.
  await optionalActor();
  return selectSharedRecord(linkToken(token), addressOf((await headers()).get('x-forwarded-for')));
});

function describe(record: CheckedRecord): Metadata {
  const name = visibleText(record.name);
  const counted = (exercises: readonly unknown[], done: string): string =>
    `${capitalised(countInWords(exercises))} ${done} exercises in distributed systems, with the evidence for each.`;
  return record.kind === 'track'
    ? { title: `Record of the track “${record.title}”: ${name}`, description: counted(record.katas, 'solved') }
    : { title: `Record of completion: ${name}`, description: counted(record.requirements, 'completed') };
}

/** The link is the secret, so search engines must not index it and linked pages must not learn it. */
export async function generateMetadata({ params }: Params): Promise<Metadata> {
  const shared = await selectOnce((await params).token);
  return {
    ...(shared.kind === 'valid' ? describe(shared.record) : { title: 'Record' }),
    robots: { index: false, follow: false, nocache: true },
    referrer: 'no-referrer',
  };
}

export default async function RecordPage({ params }: Params) {
  const shared = await selectOnce((await params).token);
  switch (shared.kind) {
    case 'unknown':
      return notFound();
    case 'too-many':
      return (
        <StatePage>
          <h1 className="text-20 tracking-normal">Too many tries</h1>
          <p className="mt-1 text-ink-2">
            Too many invalid links were opened from your network. Try again in {inWords(shared.retryInMs)}.
          </p>
        </StatePage>
      );
    case 'withdrawn':
      return (
        <StatePage>
          <h1 className="text-20 tracking-normal">This record was withdrawn</h1>
        </StatePage>
      );
    case 'valid':
      return <RecordSheet record={shared.record} site={publicUrl()} />;
  }
}
