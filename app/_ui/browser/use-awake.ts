import { useSyncExternalStore } from 'react';

const never = () => () => undefined;

/** False on the server and until the page's scripts have taken over, which without JavaScript is never. */
export const useAwake = (): boolean =>
  useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
