/** The site's addresses that a platform stores, so they never change. */
import { publicUrl } from '#server/settings.ts';

export const ltiUrl = (route: 'login' | 'launch' | 'keys' | `register/${string}`): string =>
  `${publicUrl()}/api/lti/${route}`;
