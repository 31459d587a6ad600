/** The one page that any site may frame. It must read no session, and link to no other page of ours within the frame. */
import type { Metadata } from 'next';
import { staleLaunch } from '#server/entrances/lti/launches.ts';
import { readNotice } from '#server/entrances/lti/notice.ts';
import { Mark } from '#ui/shell/brand.tsx';
import { FinishRegistration, Frame } from './frame.tsx';

export const metadata: Metadata = { title: 'From your course' };

export default async function NoticePage({ searchParams }: { searchParams: Promise<{ notice?: unknown }> }) {
  const notice = await readNotice((await searchParams).notice);
  return (
    <main id="main" className="mx-auto flex max-w-[30rem] flex-col items-center gap-4 px-4 py-[12vh] wrap-anywhere">
      <h1 className="flex items-center gap-2 text-20">
        <Mark background="page" /> Quorum Dojo
      </h1>
      {notice === null && <p className="note">{staleLaunch}</p>}
      {notice?.kind === 'frame' && <Frame frame={notice.frame} login={notice.login} />}
      {notice?.kind === 'registered' && <FinishRegistration />}
      {notice?.kind === 'refused' && (
        <>
          <p className="note note-shu" role="alert">
            {notice.message}
          </p>
          <p className="text-ink-2">Go back to the platform and try again. If it lasts, show this to the operator.</p>
        </>
      )}
    </main>
  );
}
