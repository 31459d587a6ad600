/** Draws the legend: each sign as the diagram draws it, with its meaning beside it. */
import { type Legend, type Sign, signWidth } from '../layout/legend.ts';

interface LegendMarksProps {
  legend: Legend;
  /** The drawing's id, because the legend reuses its hatching. */
  id: string;
}

export function LegendMarks({ legend, id }: LegendMarksProps) {
  return legend.entries.map(({ sign, text, x, y }) => (
    <g key={text} data-sign={sign} transform={`translate(${x} ${y})`}>
      <SignMark sign={sign} id={id} />
      <text className="word" x={signWidth + 6} y="4">
        {text}
      </text>
    </g>
  ));
}

/** Fits a box of 22 by 14 pixels, whose origin is the middle of its left side. */
function SignMark({ sign, id }: { sign: Sign; id: string }) {
  switch (sign) {
    case 'dashed':
      return <path className="lane lane-dashed" d="M0 0h21" />;
    case 'thick':
      return <path className="lane lane-thick" d="M0 0h22" />;
    case 'endless':
      return (
        <>
          <path className="lane lane-thick" d="M0 0h22" />
          <path className="lane lane-endless" d="M0 0h22" />
        </>
      );
    case 'expired':
      return <path className="lane lane-expired" d="M0 0h22" />;
    case 'restart':
      return (
        <>
          <path className="cap" d="M2 0h18" />
          <circle className="restart" cx="11" cy="0" r="4.5" />
        </>
      );
    case 'span':
      return <path className="span span-safe" d="M0 -2.5h22v5h-22Z" />;
    case 'unproven':
      return <path className="span" d="M0 -2.5h22v5h-22Z" />;
    case 'renewal':
      return (
        <>
          <path className="span span-safe" d="M0 -2.5h22v5h-22Z" />
          <path className="renewal" d="M11 -4.5v9" />
        </>
      );
    case 'request':
      return <path className="request request-cited" d="M0 -2.5h22v5h-22Z" />;
    case 'other-request':
      return <path className="request" d="M0 -2.5h22v5h-22Z" />;
    case 'cone':
      return <path className="cone" strokeWidth="12" d="M6 0h10" />;
    case 'square':
      return <rect className="event" x="6" y="-5" width="10" height="10" />;
    case 'ring':
      return <circle className="pair" cx="11" cy="0" r="6" />;
    case 'ringed-square':
      return <rect className="pair" x="5" y="-6" width="12" height="12" />;
    case 'judge':
      return <path className="lane lane-judge" d="M0 0h22" />;
    case 'fold':
      return <path className="lane lane-fold" d="M0 0h22" />;
    case 'refused':
      return (
        <>
          <path className="message message-refuse" d="M0 0h14" />
          <path className="arrow arrow-refuse" d="M21 0l-8 -3.4v6.8Z" />
        </>
      );
    case 'flying':
      return (
        <>
          <path className="message message-faded" d="M0 0h16" />
          <circle className="flying" cx="18" cy="0" r="2.5" />
        </>
      );
    case 'lost':
      return (
        <>
          <path className="message message-faded" d="M0 0h16" />
          <path className="lost" d="M12 -4l8 8m0 -8l-8 8" />
        </>
      );
    case 'cut':
      return (
        <>
          <rect className="partition" x="0" y="-7" width="22" height="14" />
          <path className="cut" d="M11 -7v14" />
        </>
      );
    case 'paused':
      return <rect className="paused" fill={`url(#${id}-hatch)`} x="0" y="-6" width="22" height="12" />;
    default:
      return sign satisfies never;
  }
}
