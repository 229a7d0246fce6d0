import type { PublicError } from '@/lib/http';
import type { HostServices } from '@/lib/installations/process/systemd-host';

/** The units of one host. If there is an error, the host could not be inspected. */
export interface ServicesHost extends HostServices {
  hostId: string;
  address: string;
  error?: PublicError;
}
