import type { Duplex } from 'node:stream';
import type { ReaderTest } from '@/lib/core/dolphindb/readers';
import { singleton } from '@/lib/core/singleton';
import type { DdbError, Site } from './errors';
import type { Certificate } from './tls';

/** A node to connect to. Its installation distinguishes clusters that use the same port. */
export interface NodeAddress extends Site {
  installation?: { hostId: string; dir: string };
}

/** How a login went: by SCRAM or RSA, inside TLS or SSH, with a readable password, or not at all for want of a safe way. */
export type LoginWay = 'encrypted' | 'private' | 'plain' | 'blocked';

/** What a session needs to keep secrets off the network (ADR 095). */
export interface Privacy {
  /** Connects to the node's port through its host's SSH service. Throws AppError within the timeout (ms). */
  openTunnel(timeoutMs: number): Promise<Duplex>;
  /** Whether secrets may be sent unencrypted if there is no tunnel. */
  allowsPlain(): Promise<boolean>;
  /** Whether an encrypted login works on this cluster. Undefined until it has been tried. */
  works(trial: string): Promise<boolean | undefined>;
  recordTrial(trial: string, works: boolean): Promise<void>;
  recordLogin(way: LoginWay): Promise<void>;
  /** Returns the parameters that have a secret value in the cluster's configuration, or in one file of it. */
  secretSettings(file?: 'cluster.cfg'): string[];
}

/** The connection policy for one node, from Deck's inventory. */
export interface NodePolicy {
  /** Absent for a cluster that is not stored. */
  clusterId?: string;
  /** Every version that the cluster's nodes may be running. Absent or empty if unknown. */
  versions?: string[];
  isController?: boolean;
  isUpgrading?: boolean;
  /** Returns the cluster's tests of Deck's readers. */
  readerTests?(): Promise<ReaderTest[]>;
  /** The node is configured for HTTPS or has served it before. */
  expectsHttps: boolean;
  /** Additional names that its certificate may contain. */
  publicNames: string[];
  privacy?: Privacy;
  /** Records how the node responded (no certificate means unencrypted). */
  record?(certificate: Certificate | undefined): Promise<void>;
  /** Returns an error if a password must not be sent that way. It reads the pinned certificate afresh. */
  check(certificate: Certificate | undefined): Promise<DdbError | undefined>;
}

type PolicySource = (node: NodeAddress) => Promise<NodePolicy>;

const held = () => singleton<{ source?: PolicySource }>('node-policy', () => ({}));

/** Sets where sessions look up their node's policy. */
export function setPolicySource(source: PolicySource): void {
  held().source = source;
}

/** Returns a node's policy; undefined in a process without an inventory. */
export const policyOf = async (node: NodeAddress): Promise<NodePolicy | undefined> => held().source?.(node);
