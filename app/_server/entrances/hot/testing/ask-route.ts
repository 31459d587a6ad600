import type { Front } from '#contract/site/site-process.ts';
import { findRoute } from '../find-route.ts';

const working: Front = { servesPages: () => true, processMetrics: async () => 'process_cpu_seconds_total 1' };

/** Asks a hot route as the front would. Throws if none is at this address. */
export function askRoute(address: string, init: RequestInit = {}, front: Partial<Front> = {}): Promise<Response> {
  const request = new Request(`http://dojo.test${address}`, init);
  return findRoute(new URL(request.url).pathname)!(request, { ...working, ...front });
}
