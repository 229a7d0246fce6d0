import 'server-only';
import { EnvironmentInput, readEnvironment, setEnvironment } from '@/lib/cluster/records/environment';
import { versionOf } from '@/lib/core/changes/versions';
import type { Environment } from '@/lib/core/names/cluster-environment';
import { request } from '../request';
import { Version } from '../schemas';

const setting = { path: '/clusters/{clusterId}/environment', tag: 'Clusters' } as const;

const savedOf = async (clusterId: string): Promise<{ environment: Environment | null }> => ({
  environment: (await readEnvironment(clusterId)) ?? null,
});

export const environment = {
  getEnvironment: request({
    ...setting,
    method: 'GET',
    summary: 'Get a cluster’s environment',
    role: 'viewer',
    output: EnvironmentInput.omit({ clusterId: true }).extend({ version: Version }),
    async run({ clusterId }) {
      const saved = await savedOf(clusterId);
      return { ...saved, version: versionOf(saved) };
    },
  }),
  setEnvironment: request({
    ...setting,
    method: 'POST',
    summary: 'Set a cluster’s environment',
    role: 'administrator',
    exempt: 'deck-only',
    audit: 'cluster.environment',
    input: EnvironmentInput,
    replaces: ({ clusterId }) => savedOf(clusterId),
    run: setEnvironment,
  }),
};
