// What a node change does to scheduled jobs, persisted streams and topics. Pure.
import { resolve } from 'node:path/posix';
import { activeJobs, listed, persistedTables } from '@/lib/cluster/backup-files/lasting-work';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { movedNodes } from '@/lib/core/topology/change-nodes';
import type { SetupFacts } from './gather-facts';
import type { Move } from './moves';

const subscribers = ({ streaming }: Workload): string[] =>
  streaming?.subscribers.map(({ table, subscriber }) => `${table} → ${subscriber}`) ?? [];

/** A persisted table may have subscribers that are not connected now. */
const published = (work: Workload): string[] => [...persistedTables(work), ...subscribers(work)];

const ofRemoved = (works: Workload[]): Finding[] => [
  finding.warning('SETUP-JOBS-LEFT', {
    en: 'The scheduled jobs of the removed nodes will no longer run. No other node takes them over.',
    zh: '被移除节点上的定时作业将不再执行，也不会由其他节点接手。',
    seen: listed(works, activeJobs),
    accept: 'read',
    remedy: {
      en: 'Submit the jobs that you still need on another node. DolphinDB does not show their code, so use your own scripts.',
      zh: '请在其他节点上重新提交仍需要的作业。DolphinDB 不显示作业代码，请使用您保存的脚本。',
    },
  }),
  finding.warning('SETUP-STREAMS-LEFT', {
    en: 'The stream tables of the removed nodes leave the cluster. Persisted rows stay on their hosts, and subscribers receive nothing more from these nodes.',
    zh: '被移除节点上的流数据表将不再可用。已持久化的数据留在原主机上，订阅端不再从这些节点收到数据。',
    seen: listed(works, published),
    accept: 'read',
    remedy: {
      en: 'First create the tables on another node, and switch their writers and subscribers to it.',
      zh: '请先在其他节点上建表，并将写入端和订阅端切换过去。',
    },
  }),
];

function snapshotsLeft({ node, engines = [] }: Workload, moves: Move[]): string[] {
  const paths = moves.find(({ alias }) => alias === node.alias)?.paths ?? [];
  const isCarried = (dir: string) =>
    dir.startsWith('/') && paths.some((path) => `${resolve(dir)}/`.startsWith(`${path}/`));
  return engines
    .filter(({ snapshotDir }) => snapshotDir && !isCarried(snapshotDir))
    .map(({ name, snapshotDir }) => `${name} ${snapshotDir}`);
}

const topicsChange = (works: Workload[]): Finding =>
  finding.warning('SETUP-TOPICS-CHANGE', {
    en: 'A topic contains its publisher’s address, so this change alters the topics of these stream tables. A subscriber that no longer finds its saved offset starts at the newest row, and skips rows without an error.',
    zh: 'topic 含发布节点的地址，变更后以下流数据表的 topic 会改变。订阅端找不到已保存的偏移量时，将从最新一行开始订阅，漏掉数据且不报错。',
    seen: listed(works, published),
    accept: 'read',
    remedy: {
      en: 'Stop the writers and let the subscribers catch up. Afterwards, subscribe at the new address before you resume writing.',
      zh: '请先停止写入，等待订阅端处理完毕。变更后先按新地址重新订阅，再恢复写入。',
    },
  });

const ofMoved = (works: Workload[], moves: Move[]): Finding[] => [
  finding.info('SETUP-WORK-MOVES', {
    en: 'These scheduled jobs and persisted stream tables move with their nodes.',
    zh: '以下定时作业和持久化流数据表将随节点迁移。',
    seen: listed(works, (work) => [...activeJobs(work), ...persistedTables(work)]),
    remedy: {
      en: 'If a job runs a script or reads files outside the node’s directories, copy those to the new host.',
      zh: '若作业用到节点目录之外的脚本或文件，请自行复制到新主机。',
    },
  }),
  topicsChange(works),
  finding.warning('SETUP-SNAPSHOTS-LEFT', {
    en: 'These engines save snapshots outside the directories that Deck moves. Without the snapshots, they start with no state.',
    zh: '以下引擎的快照不在 Deck 迁移的目录中。缺少快照时，引擎将从空状态开始计算。',
    seen: listed(works, (work) => snapshotsLeft(work, moves)),
    accept: 'read',
    remedy: {
      en: 'Stop the writers, then copy the snapshot directories to the same paths on the new host.',
      zh: '请先停止写入，再将快照目录复制到新主机的相同路径。',
    },
  }),
];

function ofControllers(works: Workload[], ha: boolean): Finding {
  const seen = listed(works, activeJobs);
  return ha
    ? finding.info('SETUP-HA-JOBS', {
        en: 'Deck copies the controller’s scheduled jobs to the new controller that takes its place, and checks that they load. They run only on that controller, and do not fail over.',
        zh: 'Deck 会将控制节点的定时作业复制到接替它的新控制节点，并确认作业已加载。作业只在该节点上执行，不会自动故障转移。',
        seen,
        remedy: {
          en: 'Check the jobs that name the old controller’s alias or must run on the leader.',
          zh: '请检查用到原控制节点别名或必须在 leader 上执行的作业。',
        },
      })
    : finding.warning('SETUP-HA-JOBS-BACK', {
        en: 'The single controller returns with the scheduled jobs that it had before high availability. Any of the listed jobs that were created since then will no longer run.',
        zh: '原控制节点的定时作业仍是启用高可用之前的状态。所列作业中此后创建的将不再执行。',
        seen,
        remedy: { en: 'Submit the newer jobs again afterwards.', zh: '请在完成后重新提交这些作业。' },
      });
}

/** Returns only the findings that have something to list. */
export function workFindings({ cluster, nodeChange, moves, works = [], inPlace }: SetupFacts): Finding[] {
  if (inPlace) return [topicsChange(works)].filter(({ seen }) => seen);
  const moved = new Set(movedNodes(cluster.spec, nodeChange).map(({ to }) => to.alias));
  const isMoved = ({ node }: Workload) => moved.has(node.alias);
  const found =
    nodeChange.ha === undefined
      ? [...ofRemoved(works.filter((work) => !isMoved(work))), ...ofMoved(works.filter(isMoved), moves)]
      : [ofControllers(works, nodeChange.ha)];
  return found.filter(({ seen }) => seen);
}
