/** What a type offers after a dot. */
import type { Package } from './declarations.ts';
import type { Name, Type } from './types.ts';

/** Every package that the editor knows, by its name. */
export type Packages = ReadonlyMap<string, Package>;

export const solutionName = 'solution';

/** The solution sees all of its own names, and the exported ones of other packages. */
export const isVisible = ({ name }: Name, home: string): boolean => home === solutionName || /^\p{Lu}/u.test(name);

/** The type, the type that it is declared as, and so on. A type may be declared as itself while the learner types. */
function chainOf(type: Type | undefined, packages: Packages): Type[] {
  const chain: Type[] = [];
  for (let next = type; next && !chain.includes(next);) {
    chain.push(next);
    const declared: Name | undefined =
      next.kind === 'named' ? packages.get(next.home)?.names.get(next.name) : undefined;
    next = declared?.kind === 'type' ? declared.type : undefined;
  }
  return chain;
}

export const underlying = (type: Type | undefined, packages: Packages): Type | undefined =>
  chainOf(type, packages).at(-1);

/** Fields and methods, then those of embedded types. A name hides the same name further down. */
export function membersOf(type: Type | undefined, packages: Packages): Name[] {
  const found = new Map<string, Name>();
  for (let level = [type]; level.length > 0;) {
    const added = level.flatMap((one) => ownMembersOf(one, packages)).filter(({ name }) => !found.has(name));
    for (const member of added) found.set(member.name, member);
    level = added.filter(({ embedded }) => embedded).map((member) => member.type);
  }
  return [...found.values()];
}

function ownMembersOf(type: Type | undefined, packages: Packages): Name[] {
  const chain = chainOf(type, packages);
  const named = chain.filter((one) => one.kind === 'named');
  const last = chain.at(-1);
  const members = [
    ...(last && 'members' in last ? last.members : []),
    ...named.flatMap(({ home, name }) => packages.get(home)?.methods.get(name) ?? []),
    ...(last?.kind === 'named' && last.name === 'error' ? [errorMethod] : []),
  ];
  return members.filter((member) => isVisible(member, named.at(-1)?.home ?? solutionName));
}

const errorMethod: Name = { name: 'Error', kind: 'method', text: 'func Error() string' };

/** A type as the solution would write it, but for pointers. Empty if it has no short name. */
export function describeType(type: Type | undefined): string {
  const around = (prefix: string, element: Type | undefined) => {
    const inner = describeType(element);
    return inner && prefix + inner;
  };
  if (type?.kind === 'slice') return around('[]', type.element);
  if (type?.kind === 'channel') return around('chan ', type.element);
  if (type?.kind === 'map') return around(`map[${describeType(type.key)}]`, type.element);
  if (type?.kind !== 'named') return '';
  return type.home !== solutionName && /^\p{Lu}/u.test(type.name) ? `${type.home}.${type.name}` : type.name;
}
