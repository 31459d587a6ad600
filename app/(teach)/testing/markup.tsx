import { AppRouterContext, type AppRouterInstance } from 'next/dist/shared/lib/app-router-context.shared-runtime.js';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';

/** The HTML of a component that asks for Next's router, but uses it only after an event. */
export const markupOf = (component: ReactNode): string =>
  renderToStaticMarkup(<AppRouterContext value={{} as AppRouterInstance}>{component}</AppRouterContext>);
