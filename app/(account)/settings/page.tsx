import type { Metadata } from 'next';
import { cookies } from 'next/headers';
import type { ReactNode } from 'react';
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { dayMs } from '#contract/time-units.ts';
import { roleWords } from '#domain/account/role-words.ts';
import { now } from '#domain/clock.ts';
import { listPlaces } from '#server/cohorts/cohort/agreement.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { selectOwnMail } from '#server/people/mail/queries.ts';
import { mayUnlink } from '#server/people/sign-on/policy.ts';
import { listOfferedScopes, listOwnTokens } from '#server/people/token/tokens.ts';
import { ownSessions, requireActor } from '#server/requests/session/session.ts';
import { ThemeChoice } from '#ui/theme/theme-choice.tsx';
import { readTheme, themeCookie } from '#ui/theme/theme.ts';
import { AccountDetails } from './account-details.tsx';
import { Cohorts } from './cohorts.tsx';
import { MailChoice } from './mail-choice.tsx';
import { OwnData } from './own-data.tsx';
import { PasswordForm } from './password-form.tsx';
import { Sessions } from './sessions.tsx';
import { SignOn } from './sign-on.tsx';
import { SignOutEverywhere } from './sign-out-everywhere.tsx';
import { Tokens } from './tokens.tsx';

export const metadata: Metadata = { title: 'Settings' };

export default async function SettingsPage() {
  const actor = await requireActor();
  const theme = readTheme((await cookies()).get(themeCookie)?.value);
  const signOn = signOnSettings();
  const ways = await ownWaysIn(actor.id);
  const mail = await selectOwnMail(actor);
  const places = await listPlaces(actor);
  const memberships = places
    .filter(({ kind }) => kind !== 'left')
    .map(({ kind }) => ({ role: kind === 'instructs' ? ('instructor' as const) : ('learner' as const) }));
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <div className="mx-auto max-w-[44rem]">
        <h1>Settings</h1>
        <Section title="Account">
          <AccountDetails
            name={actor.name}
            email={actor.email}
            role={roleWords({ operator: actor.operator, memberships })}
          />
        </Section>
        {mail && (
          <Section title="Mail">
            <MailChoice mail={mail} />
          </Section>
        )}
        <Section title="Who sees your work">
          <Cohorts places={places} />
        </Section>
        <Section title="Appearance">
          <ThemeChoice current={theme} />
        </Section>
        {signOn && (
          <Section title="Single sign-on">
            <SignOn name={signOn.name} unlinking={mayUnlink(ways)} />
          </Section>
        )}
        {ways.password !== 'off' && (
          <Section title="Password">
            <PasswordForm email={actor.email} />
          </Section>
        )}
        <Section title="Sessions">
          <Sessions
            sessions={(await ownSessions()).map(({ startedAt, seenAt, ...session }) => ({
              ...session,
              startedMs: startedAt?.getTime() ?? null,
              idleDays: Math.floor((now().getTime() - seenAt.getTime()) / dayMs),
            }))}
          />
          <SignOutEverywhere />
        </Section>
        <Section title="Tokens">
          <Tokens tokens={await listOwnTokens(actor.id)} scopes={await listOfferedScopes(actor)} />
        </Section>
        <Section title="Your data">
          <OwnData actor={actor} />
        </Section>
      </div>
    </main>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className="mt-8 grid grid-cols-[11rem_minmax(0,1fr)] gap-x-6 border-t border-line-strong pt-4 max-wide:grid-cols-1 max-wide:gap-y-3">
      <h2>{title}</h2>
      <div>{children}</div>
    </section>
  );
}
