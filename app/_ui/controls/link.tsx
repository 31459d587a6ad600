import NextLink from 'next/link';
import type { ComponentProps, ReactNode } from 'react';

export { useLinkStatus } from 'next/link';

/**
 * Next's link, without prefetching. Every page is computed per request and has no loading file, so a prefetch brings
 * nothing that a visit could use, and a page's prefetches cost the site several times as much as the page.
 */
export const Link = (props: Omit<ComponentProps<typeof NextLink>, 'prefetch'>): ReactNode => (
  <NextLink {...props} prefetch={false} />
);
