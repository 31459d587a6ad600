/** Compares two OpenAPI files. In doubt it reports a change, such as any new pattern, and leaves it to a person. */

type Json = string | number | boolean | null | undefined | Json[] | Fields;
type Fields = { [key: string]: Json };

interface OpenApi {
  servers: [{ url: string }];
  paths: Fields;
  components: Record<string, Fields>;
}

/** A client writes requests and reads answers, so a change may be harmless in one and not in the other. */
type Side = 'request' | 'answer';

const isFields = (value: Json): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value);
const listOf = (value: Json): Json[] => (value === undefined ? [] : Array.isArray(value) ? value : [value]);
const isSame = (one: Json, other: Json): boolean => JSON.stringify(one) === JSON.stringify(other);
const includesAll = (all: Json, some: Json): boolean =>
  listOf(some).every((one) => listOf(all).some((other) => isSame(one, other)));

/** What `today` drops, narrows in a request or widens in an answer, each as its path in `released`. Both are JSON. */
export function breaksBetween(released: string, today: string): string[] {
  return compareNamed(promisesOf(released), promisesOf(today), '', 'request');
}

/** The root, the operations and the ways to authenticate, with references resolved. */
function promisesOf(text: string): Fields {
  const { servers, paths, components } = JSON.parse(text) as OpenApi;
  const root = new URL(servers[0].url).pathname;
  const resolve = (_key: string, value: Json): Json =>
    isFields(value) && typeof value.$ref === 'string' ? components.schemas![value.$ref.split('/').at(-1)!] : value;
  return JSON.parse(JSON.stringify({ root, ...paths, ...components.securitySchemes }, resolve)) as Fields;
}

/** For fields whose keys are names and not keywords. New ones may come. */
const compareNamed = (was: Json, is: Json, path: string, side: Side): string[] =>
  Object.entries((was ?? {}) as Fields).flatMap(([name, value]) =>
    compare(value, (is as Fields | undefined)?.[name], `${path} ${name}`.trim(), side),
  );

function compare(was: Json, is: Json, path: string, side: Side): string[] {
  if (!isFields(was) || !isFields(is)) return isSame(was, is) ? [] : [path];
  return Object.keys({ ...was, ...is }).flatMap((key) =>
    compareKeyword(key, was[key], is[key], `${path} ${key}`, side),
  );
}

function compareKeyword(key: string, was: Json, is: Json, path: string, side: Side): string[] {
  const unless = (holds: boolean): string[] => (holds ? [] : [path]);
  if (/^(max|exclusiveMax)/.test(key)) return unless(Number(is ?? Infinity) >= Number(was ?? Infinity));
  if (/^(min|exclusiveMin)/.test(key)) return unless(Number(is ?? -Infinity) <= Number(was ?? -Infinity));
  if (was === undefined && ['get', 'post', 'put', 'patch', 'delete'].includes(key)) return [];
  switch (key) {
    case 'description':
    case 'summary':
      return [];
    case 'responses':
      return compareNamed(was, is, path, 'answer');
    case 'properties':
    case 'content':
    case 'headers':
      return compareNamed(was, is, path, side);
    case 'parameters':
      return compareParameters(listOf(was) as Fields[], listOf(is) as Fields[], path);
    case 'required':
      return unless(side === 'request' ? is === false || includesAll(was, is) : includesAll(is, was));
    case 'security':
      return unless(was !== undefined && includesAll(is, was));
    case 'enum':
    case 'type':
      return unless(was !== undefined && includesAll(is, was) && (side === 'request' || includesAll(was, is)));
    case 'anyOf':
    case 'oneOf': {
      const fits = (one: Json, other: Json) => compare(one, other, path, side).length === 0;
      const isKept = (one: Json) => listOf(is).some((other) => fits(one, other));
      const isKnown = (other: Json) => listOf(was).some((one) => fits(one, other));
      return unless(
        was !== undefined && listOf(was).every(isKept) && (side === 'request' || listOf(is).every(isKnown)),
      );
    }
    default:
      return compare(was, is, path, side);
  }
}

function compareParameters(was: Fields[], is: Fields[], path: string): string[] {
  const byName = (list: Fields[]): Fields => Object.fromEntries(list.map((one) => [one.name as string, one]));
  const demanded = is.filter(({ name, required }) => required && !was.some((one) => one.name === name));
  return [
    ...compareNamed(byName(was), byName(is), path, 'request'),
    ...demanded.map(({ name }) => `${path} ${name as string}`),
  ];
}
