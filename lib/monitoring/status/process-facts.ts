import { oneOfEach } from '@/lib/cluster/installations/paths';
import type { NodeArgs } from '@/lib/cluster/records/node';
import 'server-only';
import {
  belongingTo,
  findNode,
  parseScan,
  scanCommand,
} from '@/lib/cluster/installations/process/process-scan';
import { hostPool } from '@/lib/inventory/hosts/connections';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import type { ProcessSeen } from './decide';

const CONNECT_MS = 3000;
const SCAN_MS = 4000;

/** Returns the process state of some nodes on one host, by alias. Throws connection and command errors. Takes at most eight seconds. */
export async function processesOn(host: SshTarget, nodes: NodeArgs[]): Promise<Map<string, ProcessSeen>> {
  const connection = await hostPool().get(host, { timeoutMs: CONNECT_MS });
  const seen = new Map<string, ProcessSeen>();
  try {
    for (const at of oneOfEach(nodes)) {
      const { stdout } = await connection.exec(scanCommand(at), { timeoutMs: SCAN_MS });
      const own = belongingTo(parseScan(stdout));
      for (const node of nodes.filter(({ dir }) => dir === at.dir)) {
        const process = findNode(own, node);
        const state = process ? (process.halted ? 'frozen' : 'running') : 'none';
        seen.set(node.alias, { state, at: performance.now() });
      }
    }
  } finally {
    connection.close();
  }
  return seen;
}
