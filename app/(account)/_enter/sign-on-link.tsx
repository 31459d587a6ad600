/** The way to the provider, if there is one. */
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { publicUrl } from '#server/settings.ts';
import { buttonClass } from '#ui/controls/button.tsx';

/** With `reset`, a reset link's token, it links that link's account. */
export function SignOnLink({ to, reset }: { to: string; reset?: string }) {
  const settings = signOnSettings();
  if (settings === null) return null;
  return (
    <>
      <a
        // The provider sends people back to PUBLIC_URL, so the cookie must be set there.
        href={publicUrl() + signOnPath(reset === undefined ? 'enter' : 'link', to, reset)}
        className={buttonClass({ look: settings.only ? 'primary' : 'plain', size: 'big' })}
      >
        <span className="truncate">Continue with {settings.name}</span>
      </a>
      {!settings.only && (
        <p className="flex items-center gap-3 text-12 text-ink-3">
          <span className="flex-1 border-t border-line" />
          or
          <span className="flex-1 border-t border-line" />
        </p>
      )}
    </>
  );
}
