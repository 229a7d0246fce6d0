import type { Text } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import {
  crowdedControllers,
  moreControllers,
  rebuilt,
  retired,
  spreadOut,
} from '@/lib/core/topology/migrations';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { HostSpec } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/scaling/schemas';

/** A button that fills the editor once hosts are chosen. */
export interface Migration {
  title: Text;
  about: Text;
  /** The allowed numbers of hosts, in ascending order. Absent means any number. */
  counts?: number[];
  /** Addresses that cannot be chosen. */
  except: string[];
  /** The user also selects one of the cluster's hosts to replace. */
  replaces?: true;
  /** That host may come back empty, and can then be rebuilt instead. */
  isLost?: true;
  nodeChange(hosts: [HostSpec, ...HostSpec[]], replaced: string): NodeChange;
}

function ofControllers({ spec, claims }: SetupView): Migration {
  const except = nodesOf(spec, 'controller').map(({ host }) => host);
  const count = except.length;
  const crowded = crowdedControllers(spec).length;
  if (!spec.ha)
    return {
      title: { en: 'Enable high availability', zh: '启用高可用' },
      about: {
        en: `Several controllers will share the cluster’s metadata, so the cluster will keep working if one controller fails. One of these controllers will run on ${except[0]}, the host of the current controller.`,
        zh: `多个控制节点共同维护元数据，单个控制节点故障时集群仍可用。其中一个控制节点仍位于 ${except[0]}。`,
      },
      counts: [2, 4],
      except,
      nodeChange: (hosts) => withHighAvailability(spec, hosts, claims),
    };
  if (crowded > 0)
    return {
      title: { en: `Spread over ${count} servers`, zh: `扩展到 ${count} 台服务器` },
      about: {
        en: 'Each controller gets its own server. Nodes that move keep their data and directory paths.',
        zh: '每个控制节点将独占一台服务器。节点连同数据一起迁移，目录路径不变。',
      },
      counts: [crowded],
      except,
      nodeChange: (hosts) => spreadOut(spec, hosts, claims),
    };
  return {
    title: { en: `Grow to ${count + 2} controllers`, zh: `扩展到 ${count + 2} 个控制节点` },
    about: {
      en: 'With two more controllers, the cluster can survive one more controller failure than it can now. The new controllers copy the cluster’s metadata from the existing controllers.',
      zh: '扩展后可多容忍一个控制节点故障。新控制节点从现有控制节点同步元数据。',
    },
    counts: [2],
    except,
    nodeChange: (hosts) => moreControllers(spec, hosts, claims),
  };
}

/** Returns the migrations that apply to the cluster in its current state. */
export function migrationsOf(view: SetupView): Migration[] {
  const { spec } = view;
  const oneForOne = {
    counts: [1],
    except: spec.hosts.map(({ address }) => address),
    replaces: true as const,
  };
  return [
    ofControllers(view),
    {
      ...oneForOne,
      title: { en: 'Retire a server', zh: '替换待下线的服务器' },
      about: {
        en: 'Deck moves all nodes and their data from the old server to a new server. The nodes keep their names and directory paths.',
        zh: '该服务器上的全部节点连同数据迁移到新主机，名称和路径不变。',
      },
      nodeChange: ([to], from) => retired(spec, from, to),
    },
    {
      ...oneForOne,
      isLost: true,
      title: { en: 'Replace a lost server', zh: '替换已失效的服务器' },
      about: {
        en: 'Deck recreates the lost server’s nodes on a new server and gives them new names. It then copies the missing data from replicas on the other data nodes. Settings that refer to the old node names are not carried over.',
        zh: 'Deck 在新主机上以新别名重建故障服务器的节点，并从其他数据节点补齐副本。针对原别名的单独配置不会沿用。',
      },
      nodeChange: ([to], from) => rebuilt(spec, from, to),
    },
  ];
}

/** Returns the move of chosen nodes, on top of the pending change. */
export const moveOf = ({ spec, claims }: SetupView, pending: NodeChange, aliases: string[]): Migration => ({
  title: { en: 'Move nodes to other hosts', zh: '将节点迁移到其他主机' },
  about: {
    en: 'Deck moves the nodes and their data, spreading the nodes across the chosen hosts. Each node keeps its alias. It also keeps its port, unless that port is in use on the new host.',
    zh: 'Deck 将节点连同数据分散迁移到所选主机。节点别名不变；若原端口在新主机上未被占用，端口也不变。',
  },
  except: [],
  nodeChange: (hosts) => withMoves(spec, pending, { aliases, hosts }, claims),
});
