/** Request parsing and plain answers that all event stream routes share. */
import { z } from 'zod';

/** A plain-text answer instead of a stream. Browsers do not show it, but it helps people who call the route by hand. */
export const plain = (status: number, text: string): Response =>
  new Response(text, { status, headers: { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' } });

/** The id of the last event that a reconnecting browser has seen; 0 if it sends none. */
export const lastEventId = (request: Request): number =>
  z.coerce.number().int().nonnegative().catch(0).parse(request.headers.get('last-event-id'));
