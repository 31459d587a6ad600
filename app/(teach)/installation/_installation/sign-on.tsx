/** Whether single sign-on works, and whom it admits. */
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { counted } from '#contract/text/counted.ts';
import { redirectUri } from '#server/people/sign-on/provider.ts';
import type { SignOnStatus } from '#server/people/sign-on/status.ts';
import { Fact, Section } from './section.tsx';

const words = {
  checking: 'checking',
  answers: 'answers; the secret is untested',
  works: 'answers, and accepts the secret',
  fails: 'not working',
};

export function SignOn({ status }: { status: SignOnStatus }) {
  const settings = signOnSettings();
  if (settings === null || status.kind === 'off')
    return (
      <Section title="Single sign-on" aside="off">
        <p className="py-2 text-13 text-ink-2">
          People sign in with passwords. To use your institution’s accounts, set{' '}
          <code translate="no">SIGN_ON_ISSUER</code> and its client.
        </p>
      </Section>
    );
  return (
    <Section title="Single sign-on">
      <dl className="installation-facts">
        <Fact name="Provider">
          <span className={status.kind === 'fails' ? 'font-medium text-ochre' : undefined}>{words[status.kind]}</span>
        </Fact>
        {Object.entries({
          Issuer: settings.issuer,
          'Redirect URI': redirectUri(),
          Admits: settings.domains.join(', ') || 'everyone at the provider',
          'Sessions last': counted(settings.hours, 'hour'),
          Passwords: settings.only ? 'operators only' : 'on',
        }).map(([name, value]) => (
          <Fact key={name} name={name}>
            <span className="wrap-anywhere">{value}</span>
          </Fact>
        ))}
      </dl>
      <p className="py-2 text-13 text-ink-2">
        Only a real sign-on tries the redirect URI and the claims. The log explains each refusal after{' '}
        <code translate="no" className="whitespace-nowrap">
          sign-on:
        </code>
      </p>
    </Section>
  );
}
