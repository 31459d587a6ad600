/** A learning platform: its state, and the two ways to register it. */
import { notFound } from 'next/navigation';
import { removePlatformByForm, savePlatformByForm, unlinkPersonByForm } from '#server/people/platform/actions.ts';
import { ltiUrl } from '#server/people/platform/addresses.ts';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { titled } from '#ui/shell/titled.ts';
import { Page } from '../../cohorts/_cohort/subpage.tsx';
import { OurAddress } from '../_platform/our-address.tsx';
import { PlatformForm } from '../_platform/platform-form.tsx';
import { PlatformState } from '../_platform/platform-state.tsx';

type Props = { params: Promise<{ id: string }> };

async function select({ params }: Props) {
  const [actor, { id }] = await Promise.all([requireOperator(), params]);
  return { actor, platform: (await listPlatforms()).find((one) => one.id === id) ?? notFound() };
}

export const generateMetadata = async (props: Props) => titled('Platform', (await select(props)).platform.name);

export default async function PlatformPage(props: Props) {
  const { actor, platform } = await select(props);
  const { id, name, origins, issuer, clientId, deployments, authorisationUrl, tokenUrl, keysUrl, audience } = platform;
  const details = { name, origins, issuer, clientId, deployments, authorisationUrl, tokenUrl, keysUrl, audience };
  return (
    <Page actor={actor}>
      <KeepFresh />
      <div className="mx-auto max-w-[44rem]">
        <Link href="/installation" className="text-13">
          Installation
        </Link>
        <h1 className="mt-1 wrap-anywhere">{name}</h1>
        <PlatformState platform={platform} />
        {platform.state === 'invited' && (
          <div className="mt-6">
            <p>
              Give the platform’s administrator this address, to add as an LTI Advantage tool. It works once, within two
              weeks.
            </p>
            <OurAddress name="Registration address" url={ltiUrl(`register/${platform.code}`)} />
          </div>
        )}
        <div className="my-6 border-t border-line">
          <Fold title={clientId === null ? 'Register by hand instead' : 'Details'}>
            <h2 className="mt-2 text-16">For the platform</h2>
            <OurAddress name="Tool, redirect and deep linking URL" url={ltiUrl('launch')} />
            <OurAddress name="Login URL" url={ltiUrl('login')} />
            <OurAddress name="Key set URL" url={ltiUrl('keys')} />
            <h2 className="mt-6 text-16">From the platform</h2>
            <PlatformForm action={savePlatformByForm} hidden={{ id }} values={details} act="Save" />
          </Fold>
          {platform.launchedAt && (
            <Fold title="Unlink a person">
              <PlatformForm action={unlinkPersonByForm} hidden={{ id }} values={{ email: '' }} act="Unlink" />
            </Fold>
          )}
        </div>
        <AskFirst
          label="Remove platform"
          question={`Remove ${name}?`}
          yes="Remove"
          action={removePlatformByForm}
          fields={{ id }}
        >
          Its links stop working, and it gets no more grades. Accounts, cohorts and work stay, but people without a
          password will need a reset link, even if you add it again.
        </AskFirst>
      </div>
    </Page>
  );
}
