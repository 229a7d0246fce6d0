// What the review of a repair says. Pure.
import { mountOf } from '@/lib/cluster/installations/containers/mounts';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { RepairArgs } from './args';
import { type Occupied, repairOf } from './moves';

const nothingInside = finding.error('CONTAINER-REPAIR-NOTHING', {
  en: 'Deck found no node data inside a container.',
  zh: 'Deck 未发现存放在容器内部的节点数据。',
  remedy: {
    en: 'If an earlier move was interrupted, resume its run.',
    zh: '如果此前的迁移被中断，请继续该任务。',
  },
});

const summary = ({ node, moves }: RepairArgs): Finding =>
  finding.info('CONTAINER-REPAIR', {
    en: `Deck copies these directories from the container of ${node.alias} to ${node.address}, and starts its nodes in a new container. Where a path cannot be mounted, Deck also changes the parameter.`,
    zh: `Deck 会将以下目录从 ${node.alias} 的容器复制到 ${node.address}，然后在新容器中启动其节点。对于无法挂载的路径，还会修改相应参数。`,
    ...about(node),
    seen: moves.map(({ from, onHost }) => `${from} → ${onHost}`).join('\n'),
    remedy: {
      en: 'Check that the destinations are on the right disks.',
      zh: '请确认目标目录位于合适的磁盘上。',
    },
  });

function inMemory({ node, present, inside }: Occupied): Finding[] {
  const paths = inside
    .map(({ path }) => path)
    .filter((path) => mountOf(present?.mounts ?? [], path)?.type === 'tmpfs');
  if (paths.length === 0) return [];
  return [
    finding.error('CONTAINER-REPAIR-MEMORY', {
      en: `The container of ${node.alias} keeps data in a tmpfs mount, which Docker empties before Deck could copy it.`,
      zh: `${node.alias} 的容器将数据存放在 tmpfs 挂载中，Deck 来不及复制，Docker 就会将其清空。`,
      ...about(node),
      seen: paths.join('\n'),
      remedy: {
        en: 'Back up the tables while the nodes run. Then remove the tmpfs mount, recreate the container and restore the tables.',
        zh: '请在节点运行期间备份表数据，然后去掉 tmpfs 挂载、重建容器并恢复表数据。',
      },
    }),
  ];
}

function overlaps({ node, moves, service }: RepairArgs, all: RepairArgs[]): Finding[] {
  const others = all.filter((each) => each.node.hostId === node.hostId).flatMap((each) => each.moves);
  return moves
    .filter((move) => others.some((other) => other !== move && isWithin(move.onHost, other.onHost)))
    .map(({ to, onHost }) =>
      finding.error('CONTAINER-REPAIR-OCCUPIED', {
        en: `On ${node.address}, data from the container of ${node.alias} would be mixed with other data in ${onHost}.`,
        zh: `在 ${node.address} 上，${node.alias} 所在容器的数据会与其他数据混放在 ${onHost} 中。`,
        ...about(node),
        remedy: {
          en: `In compose.override.yaml, mount an empty directory at ${to} for the service ${service}, but do not run “docker compose up”. Then try again.`,
          zh: `请在 compose.override.yaml 中为服务 ${service} 将空目录挂载到 ${to}，但不要执行“docker compose up”，然后重试。`,
        },
      }),
    );
}

export function repairFindings(containers: Occupied[]): Finding[] {
  const repairs = containers.flatMap(repairOf);
  if (repairs.length === 0) return [nothingInside];
  return [
    ...containers.flatMap(inMemory),
    ...repairs.flatMap((each) => overlaps(each, repairs)),
    ...repairs.map(summary),
  ];
}
