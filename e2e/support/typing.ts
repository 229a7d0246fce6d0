import type { HandMade } from './by-hand.ts';
import { Client } from './client.ts';
import { killEverything, onHost } from './hosts.ts';
import { until } from './poll.ts';

interface Row {
  name: string;
  state: number;
  isLeader: boolean | null;
}

async function online(site: string): Promise<{ leads: boolean; names: string[] }> {
  const client = await Client.connect(site, false);
  try {
    const rows = await client.ask<Row[]>('getClusterPerf', [true]);
    const own = await client.ask<string>('getNodeAlias');
    const names = rows.filter(({ state }) => state === 1).map(({ name }) => name);
    return { leads: rows.some(({ name, isLeader }) => name === own && isLeader !== false), names };
  } finally {
    client.close();
  }
}

/** Waits until the controllers have a leader that sees these nodes; returns its `host:port`. */
function leaderWith(controllers: string[], aliases: string[]): Promise<string> {
  return until(`${controllers.join(' or ')} leads and sees ${aliases.join(', ')}`, async () => {
    for (const site of controllers) {
      const seen = await online(site).catch(() => undefined);
      if (seen?.leads && aliases.every((alias) => seen.names.includes(alias))) return site;
    }
    return undefined;
  });
}

/** Types the commands on the hosts, then starts the data and compute nodes as the web interface does. Returns when all are online. */
export async function setUpByHand({ rounds, controllers, agents, workers }: HandMade): Promise<void> {
  for (const round of rounds) await Promise.all(round.map(({ host, lines }) => onHost(host, lines)));
  const { DdbVectorString } = await import('dolphindb');
  const leader = await Client.connect(await leaderWith(controllers, agents));
  await leader.call('startDataNode', [new DdbVectorString(workers)]);
  leader.close();
  await leaderWith(controllers, [...agents, ...workers]);
}

/** Kills all DolphinDB processes on these hosts and removes what the commands created. */
export async function removeByHand(hosts: string[], made: HandMade[]): Promise<void> {
  const directories = made.flatMap((each) => each.directories).join(' ');
  const units = 'ddbcontroller.service ddbagent.service';
  const withoutUnits = `systemctl disable --now ${units} 2>/dev/null; (cd /usr/lib/systemd/system && rm -f ${units}); systemctl daemon-reload 2>/dev/null`;
  await Promise.all(
    hosts.map((host) => onHost(host, `${withoutUnits}\n${killEverything}\nrm -rf ${directories}`)),
  );
}
