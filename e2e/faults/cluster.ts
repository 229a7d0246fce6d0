import { Client } from '../support/client.ts';
import { hosts } from '../support/hosts.ts';
import { until } from '../support/poll.ts';

interface Perf {
  name: string;
  mode: number;
  state: number;
  isLeader: boolean | null;
}

export interface ClusterFacts {
  online: number;
  leaders: string[];
}

const CONTROLLER = 2;

async function ask(host: string): Promise<ClusterFacts> {
  const client = await Client.connect(`${host}:8800`, false);
  try {
    const rows = await client.ask<Perf[]>('getClusterPerf', [true]);
    // Without high availability nobody is elected, and the only controller leads.
    const leads = (row: Perf): boolean => row.isLeader ?? (hosts.length < 3 && row.mode === CONTROLLER);
    return {
      online: rows.filter((row) => row.state === 1).length,
      leaders: rows.filter(leads).map((row) => row.name),
    };
  } finally {
    client.close();
  }
}

/** Polls the controllers until one reports this many online nodes and one leader. */
export async function wholeCluster(online = 12): Promise<ClusterFacts> {
  let last: unknown;
  return until(`${online} nodes online and one leader`, async () => {
    for (const host of hosts) {
      const facts = await ask(host).catch((error: Error) => {
        last = error;
        return false as const;
      });
      if (facts && facts.online === online && facts.leaders.length === 1) return facts;
      last = facts || last;
    }
    throw new Error(JSON.stringify(last));
  });
}

/** Returns the leader's address as `host:port`. */
export function leaderSite(): Promise<string> {
  return until('one of the controllers leads', async () => {
    const { leaders } = await ask(hosts[0] as string);
    const at = Number(/^controller(\d)$/.exec(leaders[0] ?? '')?.[1]);
    return at > 0 && `${hosts[at - 1]}:8800`;
  });
}
