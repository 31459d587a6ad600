'use client';
import { CopyButton } from '#app/(teach)/cohorts/_forms/copy-button.tsx';

/** One of the site's addresses, for a platform's administrator. */
export const OurAddress = ({ name, url }: { name: string; url: string }) => (
  <div className="my-3 flex items-end justify-between gap-4">
    <p className="wrap-anywhere">
      <span className="field-label">{name}</span>
      <code translate="no">{url}</code>
    </p>
    <CopyButton text={() => url} label={`Copy: ${name}`}>
      Copy
    </CopyButton>
  </div>
);
