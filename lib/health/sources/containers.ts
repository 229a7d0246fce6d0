import type { Text } from '@/lib/core/text';
import type { HealthFacts } from '../facts';
import { fromFinding, type Source } from '../problem';

const PLACES: Record<string, { title: Text; href: string }> = {
  'CONTAINER-DATA-INSIDE': {
    title: { en: 'Data is inside a container', zh: '数据存放在容器内部' },
    href: 'health#move-data',
  },
  'CONTAINER-FOREIGN': {
    title: { en: 'A node runs in another project’s container', zh: '节点运行在其他项目的容器中' },
    href: '',
  },
  'CONTAINER-COMPOSE': {
    title: { en: 'Docker Compose reports an error', zh: 'Docker Compose 报错' },
    href: '/hosts',
  },
  'CONTAINER-IMAGE': {
    title: { en: 'The image was changed outside Deck', zh: '镜像已在 Deck 之外被更改' },
    href: 'upgrade',
  },
  'CONTAINER-FILES': {
    title: { en: 'Files exist only in a container', zh: '部分文件仅存在于容器中' },
    href: '/hosts',
  },
};

export function containerSource({ containers }: HealthFacts): Source {
  if (!containers) return { problems: [], checks: [] };
  const { at, findings, unread } = containers;
  return {
    problems: findings.map((found) =>
      fromFinding(found, {
        area: 'containers',
        at,
        href: '',
        names: found.seen?.split('\n'),
        ...PLACES[found.rule],
      }),
    ),
    checks: [{ name: 'containers', at, gaps: unread }],
  };
}
