import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { addPluginFile, PluginFileName } from '@/lib/inventory/plugins/store';

const Input = OfCluster.extend({ name: PluginFileName.default('') });

/** Receives a file as the raw request body. Its code will run on hosts, so it needs the role that a package needs. */
export const POST = defineRoute(
  'operator',
  Input,
  async ({ clusterId, name }, { request, actor }) => ({
    id: await addPluginFile(request, clusterId, name, actor),
  }),
  { raw: true, on: 'deck', exempt: 'deck-only' },
);
