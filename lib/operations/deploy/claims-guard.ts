import 'server-only';
import { z } from 'zod';
import { joiningNodes, readClaims } from '@/lib/cluster/records/read-claims';
import { AppError } from '@/lib/core/errors/errors';
import { directoryFindings, ofClusters, portFinding, portOwners } from '@/lib/core/topology/claims';
import type { Tx } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { RunGuard } from '@/lib/runs/guards';
import type { Plan } from '@/lib/runs/plan';
import { checkHost } from './check-host';

const MAX_NAMED = 8;

/** Only the arguments that are read here, which the host checks of every version have. */
const hostCheck = {
  name: checkHost.name,
  args: z.object({ nodes: z.array(z.object({ address: z.string(), port: z.number(), dir: z.string() })) }),
};

/** Returns the ports and directories that a plan uses, for the nodes of new installations and for joining nodes. */
function locationsOf(plan: Plan) {
  const installed = stepsOf(plan, hostCheck, { skipInvalid: true })
    .flatMap(({ args }) => args.nodes)
    .map(({ address, port, dir }) => ({ host: address, port, dir }));
  const directories = new Map(installed.map(({ host, dir }) => [`${host}:${dir}`, { host, dir }]));
  return { ports: [...installed, ...joiningNodes(plan)], directories: [...directories.values()] };
}

/** Throws RUN-CLAIMED if a run would use another cluster's ports or directories. Runs in the transaction that creates the run, so only one of two concurrent runs wins. The run itself checks for other processes on the hosts. */
async function requireUnclaimed(
  tx: Pick<Tx, 'cluster' | 'host' | 'apiToken'>,
  clusterId: string,
  plan: Plan,
): Promise<void> {
  const { ports, directories } = locationsOf(plan);
  if (ports.length === 0) return;
  const claims = ofClusters(await readClaims(clusterId, tx));
  const ownerOf = portOwners(claims);
  const found = [
    ...ports.flatMap((location) => {
      const owner = ownerOf(location);
      return owner ? [portFinding(location, owner, location.port)] : [];
    }),
    ...directoryFindings(directories, claims),
  ].filter(({ severity }) => severity === 'error');
  const [first] = found;
  if (!first) return;
  const seen = [...new Set(found.map(({ message }) => message.en))];
  const { en, zh } = first.message;
  throw new AppError('RUN-CLAIMED', {
    en: `${en}.`,
    zh: `${zh}。`,
    seen: seen.slice(0, MAX_NAMED).join('\n'),
    ...(first.remedy && { remedy: first.remedy }),
  });
}

export const claimsGuard: RunGuard = { name: 'claims', beforeQueue: requireUnclaimed };
