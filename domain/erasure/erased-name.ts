/** Stands for an erased person on every page and in every export. The change log and records of completion store it. */
export const erasedName = 'Erased account';

/** The name of a reviewer, an author or a granter, whose account may have been erased since. */
export const nameOrErased = (account: { name: string } | null): string => account?.name ?? erasedName;
