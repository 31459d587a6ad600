/** Explains a missing export, and what the learner wrote instead if the printed module shows it. */
import type { ExportKind } from '#contract/judge/judge-session.ts';
import { withAnd } from '#contract/text/lists.ts';

interface Module {
  /** As the parser prints it. */
  code: string;
  /** What it exports, by name. */
  exported: readonly string[];
  /** What the contract wants. */
  wanted: Readonly<Record<string, ExportKind>>;
}

/** Returns one or two sentences. `missing` must not be empty. */
export function missingExports(missing: readonly string[], module: Module): string {
  const described = missing.map(
    (name) => `${module.wanted[name] === 'array' ? 'an' : 'a'} ${module.wanted[name]} named ${name}`,
  );
  const advice = missing.map((name) => adviceFor(name, module)).find((sentence) => sentence !== undefined);
  const complaint = `Your code must export ${withAnd(described)}.`;
  return advice ? `${complaint} ${advice}` : complaint;
}

function adviceFor(name: string, { code, exported, wanted }: Module): string | undefined {
  const kind = wanted[name] === 'class' || wanted[name] === 'function' ? wanted[name] : 'const';
  const written = `export ${kind} ${name}`;
  // The parser wraps a CommonJS module, unless it also has an import or an export.
  if (/^var \w+ = __commonJS\(|\bmodule\.exports\b|\bexports\.\w+ =/m.test(code))
    return `CommonJS (module.exports) does not work here: write ${written}.`;
  if (exported.includes('default')) return `A default export has no name: write ${written}.`;
  if (new RegExp(`^(?:async )?(?:class|function|const|let|var) ${name}\\b`, 'm').test(code))
    return `Add export before the declaration of ${name}.`;
  const others = exported.filter((other) => !(other in wanted));
  const alike = others.find((other) => akin(other, name)) ?? (others.length === 1 ? others[0] : undefined);
  return alike === undefined ? undefined : `${alike.slice(0, 60)} is exported; did you mean ${name}?`;
}

/** `RaftNode` and `node` are akin to `Node`. */
function akin(one: string, other: string): boolean {
  const a = one.toLowerCase();
  const b = other.toLowerCase();
  return a.includes(b) || b.includes(a);
}
