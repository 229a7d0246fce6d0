import type { NodeArgs } from '@/lib/clusters/node';

/** Returns the fields that identify a node in a finding. */
export const about = ({ alias, address }: NodeArgs): { alias: string; host: string } => ({
  alias,
  host: address,
});
