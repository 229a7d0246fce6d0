import { isAppError, messageAndRemedy } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { type Endpoint, locationOf } from '@/lib/inventory/hosts/address-range';
import { parseHostList, requireNew } from '@/lib/inventory/hosts/host-list';

/** Returns the hosts of a list that is being typed, or why Deck would not add them to the `known` ones. */
export function previewHosts(
  text: string,
  port: unknown,
  known: Endpoint[] = [],
): { hosts: string[]; problem?: Text } {
  try {
    const hosts = parseHostList(text, typeof port === 'number' ? port : 22);
    requireNew(hosts, known);
    return { hosts: hosts.map(locationOf) };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return { hosts: [], problem: messageAndRemedy(error) };
  }
}
