import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { requireActor } from '#server/requests/session/session.ts';
import { findLevel } from '#server/work/level/queries.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { LevelScreen } from './_level/level-screen.tsx';
import { selectTask } from './_level/select-task.ts';

interface LevelPageProps {
  params: Promise<{ kata: string; level: string }>;
  searchParams: Promise<{ from?: string | string[] }>;
}

export async function generateMetadata({ params }: Pick<LevelPageProps, 'params'>): Promise<Metadata> {
  const [{ kata, level }, actor] = await Promise.all([params, requireActor()]);
  const found = await findLevel(actor, kata, level);
  return found ? titled(`${found.name}, level ${found.number}`, 'Break it') : notFoundTitle;
}

export default async function LevelPage({ params, searchParams }: LevelPageProps) {
  const [{ kata, level }, actor] = await Promise.all([params, requireActor()]);
  const found = await findLevel(actor, kata, level);
  if (!found) notFound();
  const { access, ...shown } = found;
  if (access.kind !== 'shown') redirect('/learn');
  const task = await selectTask(actor, kata, (await searchParams).from);
  return (
    <div className="app">
      <KeepFresh />
      <LevelScreen key={`${actor.id} ${kata} ${level}`} account={actor.id} level={{ ...shown, task }} />
    </div>
  );
}
