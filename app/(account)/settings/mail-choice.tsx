/** Asks the user to confirm their address. Once they have, it lets them choose whether they get notices. */
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { requestConfirmationByForm, setNoticesByForm } from '#server/people/mail/actions.ts';
import type { OwnMail } from '#server/people/mail/queries.ts';
import { ActionForm } from '#ui/controls/form.tsx';
import { DeliveryStatus, FollowDeliveries } from '#ui/mail/delivery.tsx';

export function MailChoice({ mail }: { mail: OwnMail }) {
  if (mail.kind === 'confirmed')
    return (
      <div key={mail.kind} className="grid gap-3">
        <p className="text-ink-2">
          Your address is confirmed. You get {mail.notices ? 'a' : 'no'} notice by email when an instructor reviews your
          work or comments on it.
        </p>
        <ActionForm
          action={setNoticesByForm}
          hidden={{ notices: mail.notices ? 'off' : 'on' }}
          act={mail.notices ? 'Turn notices off' : 'Turn notices on'}
        />
      </div>
    );
  return (
    <div key={mail.kind} className="grid gap-3">
      <p className="text-ink-2">
        Your address isn’t confirmed. Confirm it to get notices of reviews and comments
        {!passwordsAreOff() && ', and a reset link if you forget your password'}.
      </p>
      {mail.link && (
        <p className="text-13">
          <DeliveryStatus delivery={mail.link} />
          <FollowDeliveries deliveries={[mail.link]} />
        </p>
      )}
      <ActionForm action={requestConfirmationByForm} act={mail.link ? 'Send another link' : 'Send confirmation link'} />
    </div>
  );
}
