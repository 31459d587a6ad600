/** Opens an incident's report in another tab. It names the host, and sends no referrer. */
import { ExternalLink } from 'lucide-react';
import { buttonClass } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

export function ReportButton({ url }: { url: string }) {
  return (
    <p className="my-3">
      <a className={buttonClass({}, 'max-w-full')} href={url} target="_blank" rel="noopener noreferrer">
        <span className="truncate">Read on {new URL(url).host.replace(/^www\./, '')}</span>
        <ExternalLink {...smallIcon} className="flex-none" />
      </a>
    </p>
  );
}
