import type { Status } from '@/lib/api/requests/status-schemas';
import type { ClientCommand } from '../context';
import { EXIT } from '../failure';
import { learnHostNames } from '../host-names';
import { printNodes } from '../status';

export const listNodes: ClientCommand = async (name, context) => {
  const { api, out } = context;
  const status = await api.get<Status>(`/clusters/${(await api.cluster(name)).id}/status?fresh=true`);
  await learnHostNames(context);
  printNodes(status, context);
  out.result({ nodes: status.nodes });
  return EXIT.ok;
};
