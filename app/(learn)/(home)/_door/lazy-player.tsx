'use client';
/** The front door shares its address with the home page, whose readers must not download the player. */
import { type ComponentProps, lazy } from 'react';

// With no Suspense boundary above it, the server waits for it, so the page is whole without scripts.
const Player = lazy(() => import('./player.tsx'));

export const LazyPlayer = (props: ComponentProps<typeof Player>) => <Player {...props} />;
