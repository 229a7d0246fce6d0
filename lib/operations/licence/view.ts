import type { PublicError } from '@/lib/core/http/http';
import type { LicenceTerms } from '@/lib/inventory/licences/terms';
import type { LoadedLicence } from '@/lib/protocols/dolphindb/licence';
import type { PredictedNode } from './predict';

/** A node with the licence that it uses. `loaded` is absent if it did not respond. */
export interface NodeLicence extends Omit<PredictedNode, 'loaded'> {
  address: string;
  port: number;
  /** Host and directory of its installation. */
  hostId: string;
  dir: string;
  loaded?: LoadedLicence;
  error?: PublicError;
  /** Its licence is not the one that most nodes use. */
  differs?: boolean;
  /** Its installation's file differs from the licence that it has loaded. */
  pending?: boolean;
  /** Its installation's file is not a valid licence or could not be read. */
  unproven?: boolean;
}

/** A licence file on a host. */
export interface LicenceFile {
  name: string;
  sha256: string;
  /** The licence terms; absent if the file is not a valid licence. */
  terms?: Omit<LicenceTerms, 'authorization'>;
  error?: PublicError;
}

/** The licence files of one installation. */
export interface HostLicence {
  hostId: string;
  address: string;
  dir: string;
  /** The file in use; absent if there is none or the host could not be queried. */
  file?: LicenceFile;
  /** Files that replacements have kept, newest first. */
  kept: LicenceFile[];
  error?: PublicError;
  /** The file is not the one that most hosts have. */
  differs?: boolean;
}

/** A licence that Deck has stored. */
export interface StoredLicence {
  id: string;
  fileName: string;
  sha256: string;
  client: string;
  expiration: string;
}

/** Everything about the licences of one cluster. */
export interface ClusterLicences {
  /** Epoch ms. */
  at: number;
  nodes: NodeLicence[];
  hosts: HostLicence[];
  /** The licence recorded in the inventory. */
  stored?: StoredLicence;
  /** The last replacement, if it did not finish. */
  broken?: { runId: string; licenceId: string; canResume: boolean };
}
