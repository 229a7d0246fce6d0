import type { NodeArgs } from '@/lib/cluster/records/node';

/** Returns the fields that identify a node in a finding. */
export const about = ({ alias, address }: NodeArgs): { alias: string; host: string } => ({
  alias,
  host: address,
});
