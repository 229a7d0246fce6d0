'use client';

import { useEffect, useState } from 'react';
import type { Remedy, Text } from '@/lib/core/text';
import type { KnownStop } from '@/lib/monitoring/outages/types';
import type { ShownEntry } from './log-state';

export interface Explanation {
  code: string;
  cause: Text;
  remedy: Remedy;
  /** The run that stopped the node. */
  run?: KnownStop['run'];
}

export type Explain = (entry: ShownEntry) => Explanation | undefined;

const nothing: Explain = () => undefined;
/** Tolerance, because host clocks differ and nodes take a while to exit. */
const BLUR_MS = 30_000;

/** Returns an explanation if a Deck run shut the node down. */
function byRun({ alias, micros }: ShownEntry, stops: KnownStop[]): Explanation | undefined {
  const at = micros / 1000;
  const found = stops.find(
    ({ aliases, from, to }) => aliases.includes(alias) && from - BLUR_MS <= at && at <= to + BLUR_MS,
  );
  if (!found) return undefined;
  const { by, run } = found;
  const cause = { en: `Stopped by ${by} through Deck:`, zh: `由 ${by} 通过 Deck 停止：` };
  return { code: '', cause, remedy: { en: '', zh: '' }, run };
}

/** Returns a function that explains a log line. The diagnosis table loads lazily. */
export function useExplain(stops: KnownStop[]): Explain {
  const [explain, setExplain] = useState<{ of: Explain }>({ of: nothing });
  useEffect(() => {
    let here = true;
    void import('@/lib/core/diagnosis/diagnose').then(({ diagnoseEntry }) => {
      const of: Explain = (entry) => {
        const found = entry.level === 'DEBUG' ? undefined : diagnoseEntry(entry.text);
        return (found?.impact === 'stop' && byRun(entry, stops)) || found;
      };
      if (here) setExplain({ of });
    });
    return () => {
      here = false;
    };
  }, [stops]);
  return explain.of;
}
