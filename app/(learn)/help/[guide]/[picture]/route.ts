/** A picture of the manual, unless a kata's texts are hidden: most pictures show a rule or a trap. */
import { hidingOfAll } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { listGuides, picturesIn, readPicture } from '#server/entrances/help/manual.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { movedGuides } from '../../_help/addresses.ts';

export async function GET(_request: Request, { params }: { params: Promise<{ guide: string; picture: string }> }) {
  const actor = await requireActor();
  const { guide, picture } = await params;
  const guides = await listGuides();
  // Any page's name will do, so that a picture keeps its address when it moves to another page.
  const isPage = movedGuides.has(guide) || guides.some(({ name }) => name === guide);
  const exists = isPage && guides.flatMap(picturesIn).includes(picture);
  if (!exists || hidingOfAll(await listHidings(asViewer(actor))))
    return new Response('Picture not found.', { status: 404 });
  const { bytes } = await readPicture(picture);
  return new Response(bytes, { headers: { 'Content-Type': 'image/png', 'Cache-Control': 'no-store' } });
}
