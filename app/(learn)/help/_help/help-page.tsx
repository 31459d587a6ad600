/** A page of the manual, beside a list of the others. */
import { optionalLanguages } from '#contract/language/languages.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listHidings } from '#server/work/visibility/hiding.ts';
import { closingOf, howLong } from '#server/work/visibility/policy.ts';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { renderGuide } from './guide-text.tsx';
import { addressOf, guides, isGuide, quotesRules, type Guide } from './guides.ts';

export async function HelpPage({ guide }: { guide: Guide }) {
  const actor = await requireActor();
  const [hiding] = closingOf(await listHidings(actor));
  const unlisted: string[] = optionalLanguages.filter((one) => one !== guide && !isOffered(actor, one));
  return (
    <>
      <TopBar person={actor} />
      <main
        id="main"
        tabIndex={-1}
        className="page grid max-w-[1040px] grid-cols-[9rem_minmax(0,1fr)] items-start gap-12 outline-none max-wide:grid-cols-1 max-wide:gap-4"
      >
        <nav aria-label="Help" className="flex flex-wrap gap-x-5 wide:sticky wide:top-8 wide:flex-col print:hidden">
          {Object.keys(guides)
            .filter(isGuide)
            .filter((one) => !unlisted.includes(one))
            .map((one) => (
              <Link
                key={one}
                href={addressOf(one)}
                aria-current={one === guide ? 'page' : undefined}
                className={one === guide ? 'quiet py-1 font-medium' : 'py-1'}
              >
                {guides[one]}
              </Link>
            ))}
        </nav>
        <article className="prose prose-close max-w-none wrap-break-word max-wide:[&_td]:wrap-anywhere">
          {hiding && quotesRules(guide) ? (
            <>
              <h1>{guides[guide]}</h1>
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
