import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { isConceptId, isEntryId } from '#content/concepts/concept.ts';
import { glossaryEntry, katasShowing } from '#content/concepts/glossary.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectAccuracy } from '#server/work/spotting/queries.ts';
import { ConceptArticle } from '../_glossary/concept-article.tsx';
import { ConceptNeighbours } from '../_glossary/concept-neighbours.tsx';
import { ConceptSide } from '../_glossary/concept-side.tsx';
import { renderPicture } from '../_glossary/render-picture.tsx';

interface Params {
  params: Promise<{ id: string }>;
}

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  const { id } = await params;
  return { title: isEntryId(id) ? glossaryEntry(id).name : 'Page not found' };
}

export default async function ConceptPage({ params }: Params) {
  const actor = await requireActor();
  const { id } = await params;
  if (!isEntryId(id)) notFound();
  const concept = glossaryEntry(id);
  const katas = katasShowing(concept, publicKatas.all);
  const pictured = katas.find(({ slug }) => slug === concept.pictureFrom);
  const picture = pictured && (await renderPicture(actor, pictured));
  const accuracy = isConceptId(id) ? (await selectAccuracy(actor)).find((one) => one.concept === id) : undefined;
  return (
    <main id="main" tabIndex={-1} className="page max-w-[1120px] outline-none">
      <ConceptNeighbours id={id} />
      <div className="mt-4 grid grid-cols-[minmax(0,1fr)_320px] gap-12 max-wide:grid-cols-1 max-wide:gap-8">
        <ConceptArticle concept={concept} picture={picture} />
        <ConceptSide account={actor.id} concept={concept} katas={katas} accuracy={accuracy} />
      </div>
    </main>
  );
}
