/** A page of the manual, beside a list of the others. */
import { notFound, redirect } from 'next/navigation';
import { hidingOfAll, howLong } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { findGuide, readManual } from '#server/entrances/help/manual.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { movedGuides } from './addresses.ts';
import { renderGuide } from './guide-text.tsx';
import { HelpMenu } from './help-menu.tsx';

export async function HelpPage({ name }: { name: string }) {
  const actor = await requireActor();
  const movedTo = movedGuides.get(name);
  if (movedTo !== undefined) redirect(movedTo);
  const guide = (await findGuide(name)) ?? notFound();
  const hiding = hidingOfAll(await listHidings(asViewer(actor)));
  return (
    <>
      <TopBar person={actor} />
      <main
        id="main"
        tabIndex={-1}
        className="page grid max-w-[1104px] grid-cols-[13rem_minmax(0,1fr)] items-start gap-12 outline-none max-wide:grid-cols-1 max-wide:gap-4"
      >
        <HelpMenu parts={await readManual()} current={name} />
        <article className="prose prose-close max-w-none wrap-break-word">
          {hiding && guide.quotesRules ? (
            <>
              <h1>{guide.title}</h1>
              <p>This page quotes some of the katas’ rules, so it is hidden {howLong(hiding)}.</p>
            </>
          ) : (
            await renderGuide(guide, { withPictures: !hiding })
          )}
        </article>
      </main>
    </>
  );
}
