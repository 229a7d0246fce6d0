import type { Text } from '@/lib/core/text';
import { hostKeyFlags, loginFlags } from './clusters';
import { CLUSTER, type Command, type Flag, type Positional } from './command';
import { verb } from './verbs';

const NODE: Positional = {
  name: 'NODE',
  about: { en: 'The node’s alias', zh: '节点别名' },
  needs: 'a node',
  completes: 'node',
};

const hosts = (about: Text): Positional => ({
  name: 'HOST',
  about,
  needs: 'a host',
  many: true,
  completes: 'host',
});

const joinFlags: Flag[] = [...loginFlags, ...hostKeyFlags];
const joinHelp = {
  'password-file': {
    en: 'A file with the password of Deck’s DolphinDB account. Operators need it if a host joins the cluster',
    zh: 'Deck 所用 DolphinDB 账户的密码文件。有主机加入集群时，非管理员须提供',
  },
};

const withNewHosts = ({ en, zh }: Text): Text => ({
  en: `${en} Give a host by its name or address. A host that is new to Deck gets the login of the cluster’s hosts, if they share one. Otherwise add the SSH options. Without --sudo, their SSH user keeps its sudo setting.`,
  zh: `${zh}主机可用名称或地址指定；集群各主机使用同一凭据时，尚未添加到 Deck 的主机沿用该凭据，否则须加上 SSH 选项。SSH 用户与这些主机相同且未指定 --sudo 时，沿用其 sudo 设置。`,
});

const setAddress = (name: string): Command =>
  verb({
    name,
    summary: { en: 'Give a host’s nodes a new address', zh: '修改主机上节点的地址' },
    description: {
      en: 'For administrators. Stops the whole cluster, rewrites the address in its config files, and starts it. If the host’s SSH address was the same, it changes too. The host must have the new address, and may already have lost the old one. Deck recognises it by its SSH host key.',
      zh: '仅限管理员。停止整个集群，改写配置文件中的地址后再启动。若主机的 SSH 地址与节点地址相同，也会一并修改。主机须已配置新地址，原地址可以已不存在。Deck 通过 SSH 主机密钥识别主机。',
    },
    positionals: [
      CLUSTER,
      {
        name: 'HOST',
        about: {
          en: 'The host’s name, or the address that its nodes have now',
          zh: '主机名称，或其节点当前的地址',
        },
        needs: 'a host and its new address',
        completes: 'host',
      },
      {
        name: 'ADDRESS',
        about: {
          en: 'The new address. Further hosts follow as HOST ADDRESS',
          zh: '新地址。其他主机可按 HOST ADDRESS 依次列出',
        },
        needs: 'the new address',
        many: true,
      },
    ],
    examples: [
      [`deck ${name} prod P2 10.0.1.81`, { en: 'Renumber one host', zh: '修改一台主机的地址' }],
      [
        `deck ${name} prod 10.0.0.80 10.0.1.80 10.0.0.81 10.0.1.81`,
        { en: 'Renumber two hosts with one stop', zh: '一次停机修改两台主机的地址' },
      ],
    ],
    load: async () => (await import('../client/verbs/edit-nodes')).setAddress,
  });

export const nodeCommands: Command[] = [
  {
    name: 'nodes list',
    kind: 'client',
    summary: { en: 'List a cluster’s nodes', zh: '列出集群的节点' },
    positionals: [CLUSTER],
    flags: [],
    examples: [['deck nodes list prod', { en: 'Aliases, addresses and states', zh: '别名、地址和状态' }]],
    load: async () => (await import('../client/verbs/list-nodes')).listNodes,
  },
  verb({
    name: 'nodes add',
    summary: { en: 'Add nodes to a cluster', zh: '为集群添加节点' },
    description: withNewHosts({
      en: 'Adds and starts a data node on each host, with the next alias, a free port and a memory limit that fits. A host without an agent gets one. The cluster keeps running, unless you add controllers.',
      zh: '在每台主机上添加并启动一个数据节点，自动选择别名、空闲端口和合适的内存上限。没有代理节点的主机会自动添加代理节点。除添加控制节点外，集群无需停机。',
    }),
    positionals: [
      CLUSTER,
      hosts({
        en: 'The host of each new node. Name a host twice for two nodes',
        zh: '各新节点所在的主机。同一主机写两次即添加两个节点',
      }),
    ],
    flags: joinFlags,
    flagHelp: {
      role: { en: 'The role of the new nodes (default: datanode)', zh: '新节点的类型（默认：datanode）' },
      name: { en: 'The new node’s alias', zh: '新节点的别名' },
      port: { en: 'The port of the new nodes', zh: '新节点的端口' },
      zone: {
        en: 'Their zone (default: that of the host’s nodes)',
        zh: '所属 zone（默认同该主机的其他节点）',
      },
      'compute-group': { en: 'Add compute nodes to this group', zh: '在该计算组中添加计算节点' },
      ...joinHelp,
    },
    examples: [
      ['deck nodes add prod 10.0.0.82', { en: 'Add a data node', zh: '添加一个数据节点' }],
      [
        'deck nodes add prod 10.0.0.81 10.0.0.82 --role computenode',
        { en: 'Add two compute nodes', zh: '添加两个计算节点' },
      ],
      [
        'deck nodes add prod 10.0.0.83 --ssh-user dolphindb --ssh-key ~/.ssh/id_ed25519 --sudo nopasswd',
        { en: 'Use a new host with a login of its own', zh: '使用登录信息不同的新主机' },
      ],
    ],
    load: async () => (await import('../client/verbs/add-nodes')).addNodes,
  }),
  verb({
    name: 'nodes remove',
    summary: { en: 'Remove nodes from a cluster', zh: '从集群中移除节点' },
    description: {
      en: 'First moves a data node’s replicas to the other data nodes. The files of a removed node stay on its host. An agent stays unless you name it, and then the nodes that it starts are removed too.',
      zh: '先将数据节点的副本迁移到其他数据节点。已移除节点的文件仍保留在主机上。代理节点只在明确指定时才会移除，由其启动的节点也一并移除。',
    },
    positionals: [CLUSTER, { ...NODE, many: true }],
    flagHelp: {
      restart: {
        en: 'When the controllers restart, so that they stop listing the nodes (default: later)',
        zh: '何时重启控制节点，使其不再列出已移除的节点（默认：later）',
      },
    },
    examples: [
      ['deck nodes remove prod datanode4', { en: 'Remove one node', zh: '移除一个节点' }],
      [
        'deck nodes remove prod agent4',
        { en: 'Remove an agent with its nodes', zh: '移除代理节点及由其启动的节点' },
      ],
    ],
    load: async () => (await import('../client/verbs/edit-nodes')).removeNodes,
  }),
  verb({
    name: 'nodes move',
    summary: { en: 'Move nodes and their data to other hosts', zh: '将节点连同数据迁移到其他主机' },
    description: withNewHosts({
      en: 'Stops the whole cluster while Deck copies the data. A node keeps its alias, and its port if that is free. A host without an agent gets one. The old host keeps its agent, and the old copy until you finalize the move.',
      zh: '复制数据期间整个集群停机。节点别名不变；原端口未被占用时端口也不变。没有代理节点的主机会自动添加代理节点。原主机保留其代理节点，旧数据则保留到确认完成迁移为止。',
    }),
    positionals: [
      CLUSTER,
      NODE,
      hosts({
        en: 'Its new host. Further nodes follow as NODE HOST',
        zh: '新主机。其他节点可按 NODE HOST 依次列出',
      }),
    ],
    flags: joinFlags,
    flagHelp: joinHelp,
    examples: [
      ['deck nodes move prod datanode1 10.0.0.83', { en: 'Move one node', zh: '迁移一个节点' }],
      [
        'deck run move-finalize --cluster prod --interactive --wait',
        { en: 'Afterwards, delete the old copy', zh: '迁移后删除旧数据' },
      ],
    ],
    load: async () => (await import('../client/verbs/edit-nodes')).moveNodes,
  }),
  verb({
    name: 'nodes set-port',
    summary: { en: 'Give nodes new ports', zh: '修改节点的端口' },
    description: {
      en: 'Stops the whole cluster, rewrites the port in its config files, and starts it. The nodes keep their aliases and data. Update your clients afterwards.',
      zh: '停止整个集群，改写配置文件中的端口后再启动。节点的别名和数据保持不变。完成后请更新客户端。',
    },
    positionals: [
      CLUSTER,
      NODE,
      {
        name: 'PORT',
        about: {
          en: 'The new port. Further nodes follow as NODE PORT',
          zh: '新端口。其他节点可按 NODE PORT 依次列出',
        },
        needs: 'the new port',
        many: true,
      },
    ],
    examples: [['deck nodes set-port prod datanode1 8812', { en: 'Change one port', zh: '修改一个端口' }]],
    load: async () => (await import('../client/verbs/edit-nodes')).setPort,
  }),
  setAddress('nodes set-address'),
  setAddress('change-address'),
  verb({
    name: 'enable-ha',
    summary: { en: 'Give a cluster three or five controllers', zh: '为集群启用高可用（三或五个控制节点）' },
    description: withNewHosts({
      en: 'Replaces the single controller with a Raft group, and stops the whole cluster to do so. One controller stays on the current one’s host. DolphinDB rates this change as high risk, so rehearse it first.',
      zh: '用 Raft 组取代单控制节点，期间整个集群停机。其中一个控制节点仍位于原主机。DolphinDB 将此变更列为高风险操作，请先演练。',
    }),
    positionals: [
      CLUSTER,
      {
        ...hosts({
          en: 'Two or four hosts for the other controllers (default: two of the cluster’s hosts)',
          zh: '其他控制节点所在的两台或四台主机（默认：集群中的两台主机）',
        }),
        optional: true,
      },
    ],
    flags: ['rehearse', ...joinFlags],
    flagHelp: joinHelp,
    examples: [
      ['deck enable-ha prod --rehearse', { en: 'Try it, and go back', zh: '演练后恢复原状' }],
      ['deck enable-ha prod', { en: 'Enable high availability', zh: '启用高可用' }],
      ['deck enable-ha prod 10.0.0.82 10.0.0.83', { en: 'Choose the hosts', zh: '指定主机' }],
    ],
    load: async () => (await import('../client/verbs/enable-ha')).enableHa,
  }),
];
