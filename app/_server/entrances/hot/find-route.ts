/** Finds the hot route at an address, by the rules that Next applies to a route file. */
import type { HotRequest } from '#contract/site/hot-route.ts';
import type { Front } from '#contract/site/site-process.ts';
import { type HotRoute, hotRoutes, type Params } from './routes.ts';

export type FoundRoute = (request: HotRequest, front: Front) => Promise<Response>;

const addresses = [...Map.groupBy(Object.entries(hotRoutes), ([key]) => key.split(' ')[1]!)].map(([name, rows]) => ({
  segments: name.split('/'),
  methods: new Map(rows.map(([key, route]) => [key.split(' ')[0]!, route])),
}));

/** Null if no hot route has this path. Throws if the path cannot be percent-decoded. */
export function findRoute(pathname: string): FoundRoute | null {
  const asked = pathname.split('/').map(decodeURIComponent);
  for (const { segments, methods } of addresses) {
    const params = paramsOf(segments, asked);
    if (params !== null) return (request, front) => routeFor(request.method, methods)(request, params, front);
  }
  return null;
}

function paramsOf(segments: string[], asked: string[]): Params | null {
  const takesRest = segments.at(-1)!.startsWith('[...');
  if (takesRest ? asked.length < segments.length : asked.length !== segments.length) return null;
  const params: Record<string, string> = {};
  for (const [index, segment] of segments.entries()) {
    const given = asked[index]!;
    if (segment.startsWith('[...') && asked.at(-1) !== '') params[segment.slice(4, -1)] = asked.slice(index).join('/');
    else if (/^\[\w/.test(segment) && given !== '') params[segment.slice(1, -1)] = given;
    else if (segment !== given) return null;
  }
  return params as Params;
}

function routeFor(method: string, methods: Map<string, HotRoute>): HotRoute {
  const route = methods.get(method === 'HEAD' ? 'GET' : method);
  if (route !== undefined) return route;
  const allowed = [...methods.keys(), 'OPTIONS', ...(methods.has('GET') ? ['HEAD'] : [])].toSorted();
  const status = method === 'OPTIONS' ? 204 : 405;
  return async () => new Response(null, { status, headers: { Allow: allowed.join(', ') } });
}
