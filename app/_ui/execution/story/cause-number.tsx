/** An event's number, styled as in the violation's sentence. Renders nothing for 0. */
export function CauseNumber({ number, broken }: { number: number; broken: boolean }) {
  if (number === 0) return null;
  return (
    <>
      <span className="sr-only">(cause {number})</span>
      <span className={`ref ${broken ? 'ref-broken' : ''}`} aria-hidden="true">
        <span>{number}</span>
      </span>
    </>
  );
}
