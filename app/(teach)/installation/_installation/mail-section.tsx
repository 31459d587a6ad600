/** Whether mail works, and a test of it. */
import { mailDescription } from '#contract/installation/mail-settings.ts';
import { sendTestByForm } from '#server/people/mail/actions.ts';
import { type MailFigures, selectLatestDelivery } from '#server/people/mail/queries.ts';
import { publicUrl } from '#server/settings.ts';
import { ActionForm } from '#ui/controls/form.tsx';
import { DeliveryStatus, FollowDeliveries } from '#ui/mail/delivery.tsx';
import { Fact, Section } from './section.tsx';

export async function MailSection({ mail }: { mail: MailFigures | null }) {
  if (mail === null)
    return (
      <Section title="Mail" aside="off">
        <p className="py-2 text-13 text-ink-2">
          People pass links on by hand. To have the site email them, set <code translate="no">SMTP_URL</code>.
        </p>
      </Section>
    );
  const { server, sender } = mailDescription();
  const latest = await selectLatestDelivery();
  return (
    <Section title="Mail">
      <dl className="installation-facts mb-3 wrap-anywhere">
        <Fact name="Server">{server}</Fact>
        <Fact name="Sender">{sender}</Fact>
        <Fact name="Links lead to">{publicUrl()}</Fact>
        <Fact name="Last 24 hours">
          {mail.sent} sent, {mail.failed} failed, {mail.waiting} waiting
        </Fact>
        <Fact name="Latest">
          <span aria-live="polite">{latest ? <DeliveryStatus delivery={latest} /> : 'nothing yet'}</span>
        </Fact>
      </dl>
      <ActionForm action={sendTestByForm} act="Send test email" />
      {latest?.problem === null && <FollowDeliveries deliveries={[latest]} />}
    </Section>
  );
}
