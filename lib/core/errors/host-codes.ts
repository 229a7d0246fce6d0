import { isHostFailure } from './host-failures';

const OF_PLANNED_USE: ReadonlySet<string> = new Set([
  'H-CNT-01',
  'H-CNT-02',
  'H-CNT-03',
  'H-CNT-04',
  'H-CNT-05',
  'H-CNT-06',
  'H-CNT-07',
  'H-DIR-01',
  'H-DIR-02',
  'H-DIR-03',
  'H-DSK-01',
  'H-DSK-02',
  'H-EXE-01',
  'H-FST-01',
  'H-FWL-01',
  'H-NET-01',
  'H-NET-05',
  'H-PRC-01',
  'H-PRC-02',
  'H-PRT-01',
  'H-PRT-02',
  'H-SEL-01',
  'H-TLS-03',
  'V-PTH-15',
]);

/** Host checks report these too, but the cause is the chosen path or package. */
const OF_CHOICE: ReadonlySet<string> = new Set(['V-PTH-07', 'V-PTH-10', 'V-UPG-08']);

const OF_MACHINE: ReadonlySet<string> = new Set([
  'H-ARC-01',
  'H-CLK-01',
  'H-KRN-01',
  'H-LIM-01',
  'H-MEM-01',
  'H-NET-02',
  'H-NET-03',
  'H-NET-04',
  'H-SES-01',
  'H-SES-02',
  'H-SUD-01',
  'H-SWP-01',
  'H-TLS-01',
  'H-TLS-02',
  'H-TLS-04',
]);

const OF_INVENTORY: ReadonlySet<string> = new Set([
  'HOST-ADDRESS',
  'HOST-BUSY',
  'HOST-EXISTS',
  'HOST-IN-MAINTENANCE',
  'HOST-IN-USE',
  'HOST-KEY-MOVED',
  'HOST-NOT-SAME',
  'HOST-PORTS',
  'HOST-TOO-FEW',
  'HOST-WATCHED',
]);

const OF_FIX: ReadonlySet<string> = new Set(['HOST-FIX-ARGS', 'HOST-FIX-FAILED', 'HOST-FIX-UNKNOWN']);

/** Returns whether a host check's finding depends on the installation that was planned on the host. */
export const isAboutPlannedUse = (code: string): boolean => OF_PLANNED_USE.has(code) || OF_CHOICE.has(code);

/** Returns whether a code means that Deck could not apply a one-click fix. */
export const isFixFailure = (code: string): boolean => OF_FIX.has(code);

/** Returns whether a problem lies with a host, so that no change to the cluster resolves it. */
export const isHostFault = (code: string): boolean =>
  isHostFailure(code) || [OF_PLANNED_USE, OF_MACHINE, OF_INVENTORY, OF_FIX].some((codes) => codes.has(code));
