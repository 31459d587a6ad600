/** A time whose short form leans on today's date. Paper outlives today, so it gets the whole date instead. */
const whole = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

/** Render it only in the browser, which knows the reader's time zone. */
export const DatedOnPaper = ({ at, children }: { at: Date; children: string }) => (
  <span className="print:after:content-[attr(data-whole)]" data-whole={whole.format(at)}>
    <span className="print:hidden">{children}</span>
  </span>
);
