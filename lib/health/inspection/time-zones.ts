import { timeZoneFindings, unreadZoneFindings } from '@/lib/cluster/installations/launch/time-zones';
import type { HostCores } from './core-files';
import { gapsOf, valuesOf } from './outcome';
import type { Outcome, SourceResult } from './types';

/** Compares the time zones of the running nodes. */
export function checkTimeZones(hosts: SourceResult<HostCores>[]): Outcome {
  const nodes = valuesOf(hosts).flatMap(({ zones = [] }) => zones);
  const sources = hosts.map(({ source }) => source);
  const found = [...timeZoneFindings(nodes), ...unreadZoneFindings(nodes)];
  return { findings: found.map((each) => ({ ...each, sources })), gaps: gapsOf(hosts) };
}
