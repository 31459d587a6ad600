/** An exam's room, live: who waits, who is silent, who is writing, who has not started and who is done. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { LiveCohort } from '#app/(teach)/cohorts/_cohort/live-cohort.tsx';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { SuiteWarning } from '#app/(teach)/cohorts/_katas/suite-warning.tsx';
import { selectOptionalExam } from '#server/cohorts/assignment/select-course.ts';
import { selectOptionalPulse } from '#server/summaries/board/pulse.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { selectOptionalRoom } from '#server/summaries/room/select-room.ts';
import { selectOptionalNotice } from '#server/work/announcement/announcements.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { RoomHead } from './_room/room-head.tsx';
import { RoomView } from './_room/room-view.tsx';
import './_room/room.css';

interface RoomPageProps {
  params: Promise<{ id: string; assignment: string }>;
}

/** The hall may see this tab on a projector, so it never names the kata. */
export async function generateMetadata({ params }: RoomPageProps): Promise<Metadata> {
  const { id, assignment } = await params;
  const found = await selectOptionalExam(await requireTeacher(), id, assignment);
  return found ? titled(found.exam.title, 'Exam room', found.cohort.name) : notFoundTitle;
}

export default async function RoomPage({ params }: RoomPageProps) {
  const actor = await requireTeacher();
  const { id, assignment } = await params;
  // Read the pulse first. Anything that happens during rendering then changes it, and the page refreshes.
  const pulse = await selectOptionalPulse(actor, id);
  const room = await selectOptionalRoom(actor, id, assignment);
  if (room === null || pulse === null) notFound();
  const notice = await selectOptionalNotice(room.cohort);
  return (
    <Page actor={actor} className="room">
      <RoomHead room={room} />
      <SuiteWarning actor={actor} cohort={id} projected />
      <RoomView room={room} address={roomAddress(id, assignment)} notice={notice} />
      <LiveCohort cohort={id} pulse={pulse} />
    </Page>
  );
}
