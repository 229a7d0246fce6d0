import type { Scenario } from './arrange.ts';
import { Client, once } from './client.ts';
import { hashesOf, hosts } from './hosts.ts';

/** Runs a script on the data node of the second host, or of the only one. */
export async function ask(script: string): Promise<unknown> {
  const client = await Client.connect(`${hosts[1] ?? hosts[0]}:8802`);
  try {
    return await client.script(script);
  } finally {
    client.close();
  }
}

/** Returns `host:port` of each node on a host, where the scenario may have left out the compute node. */
export function sitesOn(host: string, { draft }: Scenario): string[] {
  const compute = draft?.without?.includes(`computenode${hosts.indexOf(host) + 1}`) ? [] : [8803];
  return [8800, 8801, 8802, ...compute].map((port) => `${host}:${port}`);
}

/** Returns the version number that each node on each host reports. */
export async function versions(scenario: Scenario = {}): Promise<string[]> {
  const sites = hosts.flatMap((host) => sitesOn(host, scenario));
  const seen = await Promise.all(sites.map((site) => once(site, 'version', [], false)));
  return [...new Set(seen.map((said) => String(said).split(' ')[0] ?? ''))];
}

/** Hashes of the executables on all hosts. */
export const programs = async () =>
  (await Promise.all(hosts.map((host) => hashesOf(host, ['/opt/dolphindb/server/dolphindb'])))).flat();
