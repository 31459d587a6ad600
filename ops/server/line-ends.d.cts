type Environment = Record<string, string | undefined>;

export function withoutLineEnds(env: Environment, base: string): Environment;
