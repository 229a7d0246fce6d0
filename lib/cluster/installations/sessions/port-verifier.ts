import type { NodeArgs } from '@/lib/cluster/records/node';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { singleton } from '@/lib/core/singleton';
import type { ReportedIdentity } from './identity';

/** Verifies a node's identity independently of what the node reports. */
export interface Witness {
  /** True if the process on the node's port belongs to its installation. With `remember`, a true result is cached while that process lives. */
  ownsPort(node: NodeArgs, options: { remember: boolean }): Promise<boolean | CannotTell | undefined>;
  /** Returns the name of the inventory cluster that the responding node belongs to. */
  clusterOf(node: NodeArgs, identity: ReportedIdentity): Promise<string | undefined>;
  /** Returns the version that Deck has installed for a node. Undefined if its host does not say. */
  installedVersion?(node: NodeArgs): Promise<string | undefined>;
}

const held = () => singleton<{ witness?: Witness }>('installation-witness', () => ({}));

/**
 * Sets the verifier for nodes whose reported identity is inconclusive. Without a verifier, such nodes are not
 * trusted.
 */
export function setPortVerifier(witness: Witness): void {
  held().witness = witness;
}

/** Returns the port verifier, if one is set. */
export const witness = (): Witness | undefined => held().witness;
