import { useId, type ReactNode } from 'react';

export function Section({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) {
  const id = useId();
  return (
    <section aria-labelledby={id}>
      <div className="side-head">
        <h2 id={id} className="text-16">
          {title}
        </h2>
        <span className="text-13 text-ink-3">{aside}</span>
      </div>
      {children}
    </section>
  );
}

/** A row of a `dl` with the class `installation-facts`. */
export function Fact({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
