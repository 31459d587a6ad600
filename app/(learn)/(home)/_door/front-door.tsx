/**
 * What a visitor sees at the site's root. Its links load whole pages, because the layout above it was rendered without
 * a session.
 */
import { WayIn } from '#app/(account)/_enter/way-in.tsx';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { maySignUp } from '#server/people/account/policy.ts';
import { selectOptionalDemo, installationIsNew } from '#server/people/account/queries.ts';
import { signUpSetting } from '#server/settings.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { KataMap } from '#ui/map/kata-map.tsx';
import { mapFacts } from '#ui/map/map-facts.ts';
import { Mark } from '#ui/shell/brand.tsx';
import { LazyPlayer } from './lazy-player.tsx';
import { fixedVersion, wrongVersion } from './versions.tsx';

export async function FrontDoor() {
  const isNew = await installationIsNew();
  const wrong = wrongVersion();
  const fixed = fixedVersion();
  return (
    <>
      <header className="top-0 z-3 border-b border-line bg-panel max-wide:sticky">
        <div className="page flex min-h-14 items-center gap-2 py-0">
          <Mark />
          <p className="flex-1 font-semibold tracking-[-0.005em]">Quorum Dojo</p>
          {maySignUp({ isNew, signUp: signUpSetting() }).kind === 'allowed' && (
            <a href="/sign-up" className={buttonClass()}>
              Create account
            </a>
          )}
          <a href="/sign-in" className={buttonClass({ look: 'primary' })}>
            Sign in
          </a>
        </div>
      </header>
      <main id="main" className="page pb-6">
        {isNew && (
          <div className="mb-5">
            <WayIn isNew demo={await selectOptionalDemo()} />
          </div>
        )}
        <h1 className="max-w-4xl font-serif text-17 leading-snug font-normal tracking-normal wide:text-26">
          Timed, graded katas in distributed systems: you write the code, and a judge shows you the shortest execution
          it can find that breaks a rule.
        </h1>
        <LazyPlayer wrong={wrong} fixed={fixed} />
        <noscript>
          <div className="mt-6 grid gap-6 wide:grid-cols-2">
            <section>
              <h2>Event by event</h2>
              <ol className="mt-2 list-decimal pl-5">
                {wrong.steps.map(({ at, sentence }) => (
                  <li key={at}>{sentence}</li>
                ))}
              </ol>
            </section>
            <section>
              <h2>The fix</h2>
              {fixed.code}
              {fixed.verdict}
            </section>
          </div>
        </noscript>
        <Katas />
      </main>
    </>
  );
}

function Katas() {
  return (
    <section aria-labelledby="katas" className="mt-8">
      <div className="side-head flex-wrap gap-x-6">
        <h2 id="katas">The katas, by track</h2>
        <span className="text-13 text-ink-2">The required ones lead to a record of completion.</span>
      </div>
      <KataMap facts={mapFacts(publicKatas.all)} />
    </section>
  );
}
