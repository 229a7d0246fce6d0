// What is wrong with a container as it is now. Pure.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { ContainerInspection, ContainerReport } from '@/lib/safety/next-start/containers/inspect';

export const isSeen = (each: ContainerInspection): each is ContainerReport => !('unreachable' in each);

const MOST_LISTED = 20;

const projectOf = ({ start, dir }: NodeArgs): string => start?.project ?? dir;

export const composeProblem = (node: NodeArgs, error: string): Finding =>
  finding.error('CONTAINER-COMPOSE', {
    en: `Docker Compose cannot read the project in ${projectOf(node)} on ${node.address}.`,
    zh: `Docker Compose 无法读取 ${node.address} 上 ${projectOf(node)} 中的项目。`,
    ...about(node),
    seen: error,
    remedy: {
      en: 'Correct what Docker reports, until “docker compose ps” succeeds in that directory.',
      zh: '请根据 Docker 的报错进行修正，直到在该目录中能成功执行“docker compose ps”。',
    },
  });

const dataInside = ({ node, inside }: ContainerReport): Finding =>
  finding.error('CONTAINER-DATA-INSIDE', {
    en: `The container of ${node.alias} on ${node.address} holds node data that is not on the host. Removing the container deletes that data.`,
    zh: `${node.address} 上 ${node.alias} 的容器中存有主机上没有的节点数据。删除容器会同时删除这些数据。`,
    ...about(node),
    seen: inside.map(({ alias, parameter, path }) => `${alias} ${parameter}: ${path}`).join('\n'),
    remedy: {
      en: 'Use “Move data to the host…” on the Health page. Until then, do not run “docker compose down”, “docker compose up” or “docker system prune”.',
      zh: '请在“健康状况”页点击“将数据迁移到主机…”。在此之前，请勿执行“docker compose down”、“docker compose up”或“docker system prune”。',
      targets: ['operation container-repair'],
    },
  });

const inOtherProject = ({ node, foreign }: ContainerReport): Finding =>
  finding.error('CONTAINER-FOREIGN', {
    en: `${node.alias} runs in a container that does not belong to this cluster’s project, so it may serve other or older data.`,
    zh: `${node.alias} 所在的容器不属于该集群的项目，其提供的可能是其他数据或旧数据。`,
    ...about(node),
    seen: foreign,
    remedy: {
      en: `On ${node.address}, stop the listed container with “docker stop -t 300”. Then start the cluster in Deck. Rows that were written in the meantime stay with that container. If you only renamed the project, undo that instead.`,
      zh: `请在 ${node.address} 上用“docker stop -t 300”停止所列容器，然后在 Deck 中启动集群。在此期间写入的数据仍留在该容器一侧。如果只是修改了项目名称，请改回。`,
    },
  });

type Image = { image: string; imageId?: string | undefined };

const shown = ({ image, imageId }: Image): string => (imageId ? `${image} (${imageId.slice(0, 12)})` : image);

function otherImage({ node, recorded, present, next }: ContainerReport): Finding[] {
  if (!recorded) return [];
  const differs = ({ image, imageId }: Image): boolean =>
    imageId && recorded.imageId ? imageId !== recorded.imageId : image !== recorded.image;
  const other = [present, next].find((each) => each && differs(each));
  if (!other) return [];
  const isRetagged = other.image === recorded.image;
  // Without a container, nothing shows whether the nodes have run on the other image.
  const hasNotRun = present !== undefined && other !== present;
  const undo = isRetagged
    ? {
        en: `Run “docker tag ${recorded.imageId} ${recorded.image}” on ${node.address}.`,
        zh: `请在 ${node.address} 上执行“docker tag ${recorded.imageId} ${recorded.image}”。`,
      }
    : {
        en: `Set IMAGE=${recorded.image} in ${projectOf(node)}/.env, and remove any other image from compose.override.yaml.`,
        zh: `请在 ${projectOf(node)}/.env 中设置 IMAGE=${recorded.image}，并删除 compose.override.yaml 中指定的其他镜像。`,
      };
  const target = isRetagged
    ? { en: 'the tag of that version or a newer one', zh: '该版本或更新版本的标签' }
    : { en: other.image, zh: ` ${other.image}` };
  return [
    finding.warning('CONTAINER-IMAGE', {
      en: `The image of ${node.alias} on ${node.address} was changed outside Deck.`,
      zh: `${node.address} 上 ${node.alias} 的镜像已在 Deck 之外被更改。`,
      ...about(node),
      seen: `${shown(recorded)} → ${shown(other)}`,
      remedy: hasNotRun
        ? {
            en: `The container still has the old image. ${undo.en} To change the version, upgrade in Deck.`,
            zh: `容器仍在使用原镜像。${undo.zh}如需更换版本，请在 Deck 中升级。`,
          }
        : {
            en: `If the nodes have run on a newer version, do not go back, because the older one may not read their data. Under Maintenance → Upgrade, upgrade to ${target.en}, so that Deck records it. Otherwise: ${undo.en} Then restart the cluster in Deck.`,
            zh: `如果节点已在更新的版本上运行过，请勿改回，旧版本可能无法读取其数据。请在“维护 → 升级”中升级到${target.zh}，使 Deck 记录该版本。否则，${undo.zh}然后在 Deck 中重启集群。`,
            targets: ['page upgrade'],
          },
    }),
  ];
}

function otherFiles({ node, held, inside }: ContainerReport): Finding[] {
  const paths = held.filter(
    (path) => !inside.some((dir) => isWithin(path, dir.path) || isWithin(dir.path, path)),
  );
  if (paths.length === 0) return [];
  return [
    finding.warning('CONTAINER-FILES', {
      en: `The container of ${node.alias} on ${node.address} holds files that “docker compose down” would delete.`,
      zh: `${node.address} 上 ${node.alias} 的容器中有一些文件，执行“docker compose down”会将其删除。`,
      ...about(node),
      seen: paths.slice(0, MOST_LISTED).join('\n'),
      remedy: {
        en: `With “docker compose exec”, move what you need below ${node.dir}, which is on the host, and delete the rest. Before Deck itself replaces the container, it copies them to ${node.dir}/saved.`,
        zh: `请用“docker compose exec”将需要的文件移到位于主机上的 ${node.dir} 之下，并删除其余文件。Deck 自行替换容器之前，会先将它们复制到 ${node.dir}/saved。`,
      },
    }),
  ];
}

/** Errors mean that data is at risk, or is not the cluster's. */
export const problemsOf = (seen: ContainerReport): Finding[] => [
  ...(seen.inside.length > 0 ? [dataInside(seen)] : []),
  ...(seen.foreign ? [inOtherProject(seen)] : []),
  ...(seen.error ? [{ ...composeProblem(seen.node, seen.error), severity: 'warning' as const }] : []),
  ...otherImage(seen),
  ...otherFiles(seen),
];
