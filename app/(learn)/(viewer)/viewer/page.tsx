/** The viewer for a verdict that `grade` saved on the learner's own machine. The file never leaves their browser. */
import type { Metadata } from 'next';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { FileViewer } from './file-viewer.tsx';

export const metadata: Metadata = { title: 'Step through a verdict' };

export default async function ViewerPage() {
  return <FileViewer topBar={<TopBar person={await requireActor()} />} />;
}
