import path from 'node:path';
import { outermost } from '@/lib/core/config/data-directories';
import { expanderOf } from '@/lib/core/config/expand';
import type { Finding, Severity } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { directoriesFor, isMountable, whyUnmountable } from '@/lib/core/topology/mountable';
import { type Project, projectsIn, type Service } from './compose-project';
import { inFile, locationIn, some } from './finding-parts';
import type { Model } from './model';

/** Nodes may need longer than a few seconds to write their caches to disk. */
const ENOUGH_SECONDS = 60;
/** The base of relative paths in DolphinDB's images. */
const PROGRAMS = '/data/ddb/server';

/** Checks the Docker Compose projects next to the configuration: V-CMP-01 to 09. */
export function* composeRules(model: Model): Iterable<Finding> {
  if (model.input.containers) yield* unmountable(model);
  const expand = expanderOf(model.settings);
  for (const { file, project } of projectsIn(model.input.files ?? {})) {
    if (!project) {
      yield finding.error('V-CMP-01', { file, en: 'This is not valid YAML', zh: '不是有效的 YAML' });
      continue;
    }
    for (const service of project.services) yield* serviceFindings(project, service);
    yield* sharedFolders(project);
    yield* lostPaths(model, project, expand);
  }
}

function unmountable({ input, controllers, agents, settings, clusterFile }: Model): Finding[] {
  const all = [
    ...settings.map((setting) => ({ setting, file: clusterFile })),
    ...[...controllers, ...agents].flatMap(({ entries, file }) =>
      [...entries.values()].map((setting) => ({ setting, file })),
    ),
  ];
  const places = all.flatMap(({ setting, file }) =>
    directoriesFor(setting, '/opt/dolphindb/data').map((dir) => ({
      dir,
      ...locationIn(inFile(file, setting.line)),
    })),
  );
  return [...(input.installDirs ?? []).map((dir) => ({ dir })), ...places]
    .filter(({ dir }) => !isMountable(dir))
    .map(({ dir, ...location }) => finding.error('V-CMP-09', { ...location, ...whyUnmountable(dir) }));
}

type Report = (rule: string, severity: Severity, text: Text) => Finding;

function serviceFindings(project: Project, service: Service): Finding[] {
  const name = show(service.name);
  const location = { file: project.file, line: service.line };
  const report: Report = (rule, severity, { en, zh }) =>
    finding[severity](rule, { ...locationIn(location), en: `${name}: ${en}`, zh: `${name}：${zh}` });
  return [
    ...commandFaults(project, service, report),
    ...stopFaults(service, report),
    ...mountFaults(service, report),
  ];
}

function* commandFaults({ known }: Project, { raw, ports = [] }: Service, report: Report): Iterable<Finding> {
  const names = [...raw.matchAll(/(?<!\$)(?:\$\$)*\$\{?([A-Za-z_]\w*)/g)].map(([, word = '']) => word);
  const foreign = names.find((word) => !known.has(word));
  const moved = ports.find((port) => {
    const [inside, outside] = port
      .replace(/\/\w+$/, '')
      .split(':')
      .reverse();
    return outside !== undefined && inside !== outside;
  });
  if (foreign) {
    yield report('V-CMP-02', 'warning', {
      en: `Compose replaces $${foreign} with the host's environment variable. To use the container's variable, write $$${foreign}`,
      zh: `$${foreign} 会被 Compose 替换为宿主机上的值；如需容器内的值，请写作 $$${foreign}`,
    });
  }
  if (moved) {
    yield report('V-CMP-03', 'error', {
      en: `the host port and the container port differ in the mapping ${show(moved)}, so the node cannot be reached on its configured port`,
      zh: `端口映射 ${show(moved)} 的宿主机端口与容器端口不一致，无法通过节点配置的端口访问该节点`,
    });
  }
}

function* stopFaults({ role, words, grace }: Service, report: Report): Iterable<Finding> {
  if (grace < ENOUGH_SECONDS) {
    yield report('V-CMP-04', 'warning', {
      en: `the container is killed ${grace} seconds after the stop signal, possibly before caches are flushed. Set stop_grace_period to 5m`,
      zh: `容器收到停止信号 ${grace} 秒后即被强制结束，此时缓存可能尚未落盘。请将 stop_grace_period 设为 5m`,
    });
  }
  if (role === 'agent' && !/\btrap\b/.test(words)) {
    yield report('V-CMP-05', 'warning', {
      en: 'stopping this container kills its data nodes, because the stop signal is not passed on to them. Stop the data nodes before you stop the container',
      zh: '停止该容器时，数据节点收不到停止信号，会被强制结束。请先停止数据节点，再停止容器',
    });
  }
}

function* mountFaults({ mounts }: Service, report: Report): Iterable<Finding> {
  const single = mounts.find(({ target }) => /\/cluster[^/]*\.(cfg|nodes)$/.test(target));
  if (!single) return;
  const name = show(path.posix.basename(single.target));
  yield report('V-CMP-06', 'warning', {
    en: `${name} is mounted as a single file, so the controller cannot replace the file when it saves changes. Mount the file’s directory instead`,
    zh: `${name} 以单个文件挂载，控制节点保存修改时无法替换该文件。请改为挂载其所在目录`,
  });
}

/** Finds data folders shared by several controllers or several agents. */
function* sharedFolders({ file, services }: Project): Iterable<Finding> {
  const uses = services.flatMap((service) =>
    service.mounts
      .filter(({ target }) => /\/(data|log)$/.test(target))
      .map(({ source }) => ({ ...service, source })),
  );
  for (const [first, ...rest] of groupBy(uses, ({ role, source }) => `${role}\n${source}`).values()) {
    if (rest.length === 0) continue;
    const { en, zh } = some([first, ...rest].map(({ name }) => name));
    const folder = show(first.source);
    const location = { file, line: first.line };
    yield finding.warning('V-CMP-07', {
      ...locationIn(location),
      en: `The nodes in the Compose services ${en} share the directory ${folder}, so you cannot move or restore one node’s files separately`,
      zh: `Compose 服务 ${zh} 中的节点共用目录 ${folder}，无法单独迁移或恢复某个节点的文件`,
    });
  }
}

/** Finds paths that this project's nodes write to but that are not on a volume. */
function lostPaths(
  { controllers, agents, workers }: Model,
  project: Project,
  expand: ReturnType<typeof expanderOf>,
): Finding[] {
  const { file, dir, services } = project;
  const [first] = services;
  if (!first) return [];
  const here = [...controllers, ...agents].filter((own) => !dir || own.file.path.startsWith(`${dir}/`));
  const hosts = new Set(here.map(({ site }) => site?.host));
  const home = path.posix.resolve(PROGRAMS, /-home\s+(\S+)/.exec(first.words)?.[1] ?? '.');
  const all = [
    ...here.flatMap(({ entries, site }) =>
      [...entries.values()].map(({ name, value }) => ({
        name,
        value: value.replaceAll('<ALIAS>', () => site?.alias ?? ''),
      })),
    ),
    ...workers.filter(({ host }) => hosts.has(host)).flatMap(({ alias }) => [...expand(alias).values()]),
  ];
  const mounted = services.flatMap(({ mounts }) => mounts.map(({ target }) => target));
  const lost = [home, ...all.flatMap((setting) => directoriesFor(setting, home))].filter(
    (location) => !mounted.some((target) => location === target || location.startsWith(`${target}/`)),
  );
  const at = { file, line: first.line };
  return outermost(lost).map((location) =>
    finding.error('V-CMP-08', {
      ...locationIn(at),
      en: `Nodes write to ${show(location)}, which is not on a volume. Data there is lost when the container is recreated`,
      zh: `节点会写入 ${show(location)}，但该路径不在任何卷上：重建容器后数据将丢失`,
    }),
  );
}
