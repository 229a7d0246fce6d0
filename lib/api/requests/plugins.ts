import 'server-only';
import { z } from 'zod';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import {
  addPluginFile,
  deletePluginFile,
  listPluginFiles,
  PluginFileName,
} from '@/lib/inventory/plugins/store';
import { Paging, pageNewest, pageOf } from '../paging';
import { request } from '../request';
import { Text, Time } from '../schemas';
import { upload } from './packages';

const PluginFile = z.object({
  id: z.string().describe('Pass it to the `install-plugin` operation as `fileId`.'),
  kind: z.enum(['plugin', 'module', 'script']),
  name: z.string(),
  version: z.string().optional(),
  arch: z.string().optional(),
  fileName: z.string(),
  sha256: z.string(),
  createdAt: Time,
  createdBy: z.string(),
});

const Plugin = z.object({ name: z.string(), version: z.string().optional() });

const NodePlugins = z.object({
  alias: z.string(),
  server: z.string().describe('The node’s DolphinDB version.'),
  preload: z.array(z.string()).describe('The entries of `preloadModules`.'),
  configProblem: Text.optional().describe('Why `preload` comes from Deck’s last copy of the configuration.'),
  files: z
    .object({
      installed: z.array(Plugin.extend({ path: z.string() })),
      missingModules: z.array(z.string()).optional(),
    })
    .optional(),
  filesProblem: Text.optional(),
  loaded: z.array(Plugin).optional(),
  loadedProblem: Text.optional(),
});

export const plugins = {
  listPluginFiles: request({
    method: 'GET',
    path: '/clusters/{clusterId}/plugin-files',
    tag: 'Clusters',
    summary: 'List the uploaded plugins, modules and start-up scripts, newest first',
    role: 'operator',
    input: Paging,
    output: pageOf(PluginFile),
    async run({ clusterId, ...paging }) {
      const { id } = await resolveCluster(clusterId);
      return pageNewest(await listPluginFiles(id), paging);
    },
  }),
  getPlugins: request({
    method: 'GET',
    // It reads every host, and an upload changes none of them.
    subjects: ['config'],
    path: '/clusters/{clusterId}/plugins',
    tag: 'Clusters',
    summary: 'Read the plugins that each node has installed and loaded',
    role: 'viewer',
    output: z.object({ nodes: z.array(NodePlugins) }),
    run: async ({ clusterId }) => clusterPlugins(await resolveCluster(clusterId)),
    forApi: (found) => found,
  }),
  uploadPluginFile: request({
    ...upload,
    path: '/clusters/{clusterId}/plugin-files/upload',
    tag: 'Clusters',
    summary: 'Upload a plugin, module or start-up script',
    // Its code will run on hosts, so it needs the role that a package needs.
    on: 'deck',
    input: z.object({ name: PluginFileName.describe('The file name, which ends in .zip, .dos or .dom.') }),
    audit: 'plugin.upload',
    run: async ({ clusterId, name }, actor, { http }) => ({
      id: await addPluginFile(http, clusterId, name, actor),
    }),
  }),
  deletePluginFile: request({
    method: 'POST',
    role: 'operator',
    exempt: 'deck-only',
    path: '/plugin-files/{fileId}/delete',
    tag: 'Clusters',
    summary: 'Delete an uploaded plugin, module or start-up script',
    description: 'The hosts keep what was installed.',
    audit: 'plugin.delete',
    run: ({ fileId }, actor) => deletePluginFile({ id: fileId }, actor),
  }),
};
