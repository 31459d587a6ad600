/** Lays out a prompt: the short part, then the fine print in folds that open without scripts. */
import { ChevronRight } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { smallIcon } from '../signs/icon.ts';
import { WithCode } from '../text/with-code.tsx';
import './prompt.css';

/** In the titles, backticks mark code. */
export interface PromptParts {
  title: string;
  short: readonly { title: string; body: ReactNode }[];
  folds: readonly { title: string; inside: string; body: ReactNode }[];
}

interface PromptViewProps {
  parts: PromptParts;
  /** Set if the prompt is the page's subject. The page then shows the title, and the text is larger. */
  wide?: boolean;
  /** A section that precedes the prompt's own. */
  lead?: { title: string; body: ReactNode };
  /** A line above the folds. */
  finePrintNote?: string;
  /** More folds, after the prompt's own. */
  children?: ReactNode;
}

export function PromptView({ parts, wide = false, lead, finePrintNote, children }: PromptViewProps) {
  const { title, short, folds } = parts;
  const Heading = wide ? 'h2' : 'h3';
  const prose = wide ? 'prose' : 'prose prose-close';
  return (
    <div className={wide ? 'prompt prompt-wide' : 'prompt'}>
      {!wide && (
        <h2 className="prompt-title">
          <WithCode>{title}</WithCode>
        </h2>
      )}
      {lead && (
        <section className="prompt-part">
          <Heading>{lead.title}</Heading>
          <div>{lead.body}</div>
        </section>
      )}
      {short.map((section) => (
        <section key={section.title} className="prompt-part">
          <Heading>
            <WithCode>{section.title}</WithCode>
          </Heading>
          <div className={prose}>{section.body}</div>
        </section>
      ))}
      <section className="prompt-part">
        <Heading>Fine print</Heading>
        <div>
          {finePrintNote && <p className="mb-3 text-ink-2 print:hidden">{finePrintNote}</p>}
          {folds.map((fold) => (
            <Fold key={fold.title} title={fold.title} inside={fold.inside}>
              <div className="prose prose-close">{fold.body}</div>
            </Fold>
          ))}
          {children}
        </div>
      </section>
    </div>
  );
}

type FoldProps = ComponentProps<'details'> & { title: string; inside: ReactNode };

export function Fold({ title, inside, className = '', children, ...details }: FoldProps) {
  return (
    <details className={`prompt-fold ${className}`} {...details}>
      <summary>
        <ChevronRight {...smallIcon} />
        <b>
          <WithCode>{title}</WithCode>
        </b>{' '}
        <span>{typeof inside === 'string' ? <WithCode>{inside}</WithCode> : inside}</span>
      </summary>
      <div>{children}</div>
    </details>
  );
}
