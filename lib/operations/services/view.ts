import type { HostServices } from '@/lib/cluster/installations/process/systemd-host';
import type { PublicError } from '@/lib/core/http/http';

/** The units of one host. If there is an error, the host could not be inspected. */
export interface ServicesHost extends HostServices {
  hostId: string;
  address: string;
  error?: PublicError;
}
