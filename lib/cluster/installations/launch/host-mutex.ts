import type { NodeArgs } from '@/lib/cluster/records/node';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { singleton } from '@/lib/core/singleton';

/** Serializes the stops and starts on one host. Its installations may share a unit, and each must see the previous one's changes to it. */
export const oneAtATime = <T>({ hostId }: Pick<NodeArgs, 'hostId'>, work: () => Promise<T>): Promise<T> =>
  singleton('launch-turns', keyedMutex)(hostId, work);
