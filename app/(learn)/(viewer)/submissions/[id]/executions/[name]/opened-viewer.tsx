'use client';
/** Opens the viewer at the event that the address names, even after going back to the page. */
import { useSearchParams } from 'next/navigation';
import { useMemo, useState } from 'react';
import { EmptyExecution } from '../../../../../../_ui/viewer/empty-execution.tsx';
import { type Execution, shownOf } from '../../../../../../_ui/viewer/execution.ts';
import { askedEvent } from '../../../../../../_ui/viewer/use-address.ts';
import { Viewer, type ViewerProps } from '../../../../../../_ui/viewer/viewer.tsx';

/** `json` is the execution as one string, because React would serialise 50,000 events value by value. */
export function OpenedViewer({ json, ...rest }: Omit<ViewerProps, 'execution' | 'at'> & { json: string }) {
  const execution = useMemo(() => JSON.parse(json) as Execution, [json]);
  const { events } = shownOf(execution).trace;
  const address = useSearchParams();
  // Read once: from here on the address follows the viewer.
  const [at] = useState(() => askedEvent(address.get('at'), events.length));
  if (events.length === 0) return <EmptyExecution execution={execution} rule={rest.rule} crumbs={rest.crumbs} />;
  return <Viewer execution={execution} at={at} {...rest} />;
}
