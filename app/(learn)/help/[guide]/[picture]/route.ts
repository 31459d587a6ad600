/** A picture of the manual, unless a kata's texts are hidden: most pictures show a rule or a trap. */
import { picturesIn, readGuide, readPicture } from '#server/entrances/help/read-guide.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listHidings } from '#server/work/visibility/hiding.ts';
import { closingOf } from '#server/work/visibility/policy.ts';
import { isGuide } from '../../_help/guides.ts';

export async function GET(_request: Request, { params }: { params: Promise<{ guide: string; picture: string }> }) {
  const actor = await requireActor();
  const { guide, picture } = await params;
  const exists = isGuide(guide) && picturesIn(await readGuide(guide)).includes(picture);
  if (!exists || closingOf(await listHidings(actor)).length > 0)
    return new Response('Picture not found.', { status: 404 });
  const { bytes } = await readPicture(picture);
  return new Response(bytes, { headers: { 'Content-Type': 'image/png', 'Cache-Control': 'no-store' } });
}
