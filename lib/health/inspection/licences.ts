import type { OlderLicence } from '@/lib/cluster/records/probe-notes';
import { valuesOf } from './outcome';
import type { SourceResult } from './types';

/** Returns the nodes whose licence ends before another node's. One that could not be read stays as it was. */
export function olderLicences(readings: SourceResult<string>[], earlier: OlderLicence[]): OlderLicence[] {
  const latest = valuesOf(readings).sort().at(-1) ?? '';
  return readings.flatMap((each) => {
    if ('why' in each) return earlier.filter(({ alias }) => alias === each.source);
    return each.value && each.value < latest ? [{ alias: each.source, expires: each.value }] : [];
  });
}
