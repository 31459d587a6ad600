/** Lays out a prompt: the short part, then the rules in detail, in a fold that opens without scripts. */
import { ChevronRight } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { smallIcon } from '../signs/icon.ts';
import { AuthorText, WithCode } from '../text/with-code.tsx';

/** In a string, backticks mark code. A section or a fold may have none. */
export interface PromptParts {
  title: string;
  short: readonly { title: ReactNode; isRightToLeft: boolean; body: ReactNode }[];
  folds: readonly { title: string; inside: string; body: ReactNode }[];
}

interface PromptViewProps {
  parts: PromptParts;
  /** Set if the prompt is the page's subject. The page then shows the title, and the text is larger. */
  wide?: boolean;
  /** A section that precedes the prompt's own. */
  lead?: { title: string; body: ReactNode };
  /** More folds, after the prompt's own. */
  children?: ReactNode;
}

export function PromptView({ parts, wide = false, lead, children }: PromptViewProps) {
  const { title, short, folds } = parts;
  const Heading = wide ? 'h2' : 'h3';
  const prose = wide ? 'prose' : 'prose prose-close';
  return (
    <div className={wide ? 'prompt prompt-wide' : 'prompt'}>
      {!wide && (
        <h2 className="prompt-title">
          <AuthorText>{title}</AuthorText>
        </h2>
      )}
      {lead && (
        <section className="prompt-part">
          <Heading>{lead.title}</Heading>
          <div>{lead.body}</div>
        </section>
      )}
      {short.map((section, index) => (
        <section key={index} className="prompt-part">
          <Heading dir={section.isRightToLeft ? 'rtl' : undefined}>{section.title ?? 'Overview'}</Heading>
          <div className={prose}>{section.body}</div>
        </section>
      ))}
      <div className="mt-5">
        {folds.length > 0 && (
          <Fold title="Rules in detail" inside="you can start without them">
            {folds.map((fold, index) => (
              <section key={index} className="prompt-part">
                <h3>
                  <AuthorText>{fold.title || 'In general'}</AuthorText>{' '}
                  <span className="ml-1 text-13 font-normal text-ink-3">
                    <AuthorText>{fold.inside}</AuthorText>
                  </span>
                </h3>
                <div className="prose prose-close">{fold.body}</div>
              </section>
            ))}
          </Fold>
        )}
        {children}
      </div>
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
