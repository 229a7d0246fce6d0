// Asks Docker how a Compose project's containers are, and how they would be created now.
import 'server-only';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { pathsOf } from '../paths';
import { type CheckContext, linesOf, runCheck } from '../remote';
import { type Container, type ContainerSettings, parseConfig, parseContainers } from './docker-output';

export type { Container, ContainerSettings };

export const DOCKER_MS = 60_000;

export interface Service {
  /** From `docker compose config`, with overrides and `.env`. */
  next?: ContainerSettings | undefined;
  /** From `docker inspect`. */
  present?: Container | undefined;
}

export interface Project {
  /** Why Docker or Compose gave no answer, in its own words. */
  error?: string | undefined;
  services: Record<string, Service>;
}

export const composeError = (address: string, project: string, said: string): AppError =>
  new AppError('CONTAINER-COMPOSE', {
    en: `Docker cannot start the Compose project ${project} on ${address}.`,
    zh: `Docker 无法启动 ${address} 上的 Compose 项目 ${project}。`,
    seen: said.trim().slice(-1000),
    remedy: {
      en: 'Correct what Docker reports, then try again. Settings come from compose.yaml, compose.override.yaml and .env in that directory.',
      zh: '请根据 Docker 的报错修正后重试。相关设置来自该目录中的 compose.yaml、compose.override.yaml 和 .env。',
    },
  });

const ps = (label: string): string => `docker ps -aq --no-trunc --filter label=com.docker.compose.${label}`;

/** Without a valid configuration there is no project name, so the directory identifies the containers. */
const projectCommand = (dir: string, image?: string): string => String.raw`
${image ? `export IMAGE=${quote(image)}` : ''}
d=${quote(dir)}; compose() { (cd "$d" && docker compose "$@"); }
echo '#error'; v=$(docker volume ls --format '{{.Name}} {{.Mountpoint}}' 2>&1) || { printf '%s\n' "$v"; exit 0; }
c=$(compose config 2>/dev/null) || { c=; compose config -q 2>&1; }
printf '#volumes\n%s\n#config\n%s\n#images\n' "$v" "$c"
value() { printf '%s\n' "$c" | sed -n "s/^$1: [\"']*\([^\"' ]*\)[\"']*$/\1/p" | sort -u; }
{
for i in $(value ' *image'); do echo "$i $(docker image inspect -f '{{.Id}}' -- "$i")"; done
failed() { printf '\n#failed\n%s\n' "$*"; exit 0; }
list() { if [ "$c" ]; then ${ps(`project="$(value name)"`)}; else ${ps('project.working_dir="$d"')}; fi; }
ids=$(list) || failed "docker ps: $(list 2>&1)"
[ "$ids" ] || exit 0
echo '#containers'; { e=$(docker container inspect $ids 2>&1 >&3); } 3>&1 ||
  case $e in *[Nn]'o such'*) ;; *) failed "docker inspect: $e" ;; esac
echo '#hashes'; compose config --hash '*'
case $c in *environment:*) printf '%s\n' "$c" | compose -f - config --hash '*' ;; esac
} 2>/dev/null; true`;

/** Reads the output of `projectCommand`. Pure. */
export function parseProject(output: string): Project {
  const parts = output.split(/^#(\w+)$/m);
  const part = (name: string): string =>
    (parts.includes(name) ? parts[parts.indexOf(name) + 1] : '')?.trim() ?? '';
  const pairs = (name: string): Map<string, string> =>
    new Map(linesOf(part(name)).map((line) => line.split(/ (.*)/) as [string, string]));
  if (part('failed')) return { services: {}, error: part('failed').slice(0, 1000) };
  const config = part('config') ? parseConfig(part('config'), pairs('volumes')) : undefined;
  const services: Record<string, Service> = {};
  for (const [name, next] of Object.entries(config?.services ?? {}))
    services[name] = {
      next: {
        ...next,
        imageId: pairs('images')
          .get(next.image)
          ?.match(/[0-9a-f]{64}/)?.[0],
      },
    };
  for (const container of parseContainers(part('containers'))) {
    const { service = '', oneoff, 'config-hash': hash } = container.labels;
    const { next, present } = services[service] ?? {};
    if (oneoff === 'True' || present?.running) continue;
    // Some versions leave `env_file` out of the hash, so the resolved configuration is hashed as well.
    const isSame = linesOf(part('hashes')).includes(`${service} ${hash}`);
    const isOutdated = !!next && (!isSame || (next.imageId ?? container.imageId) !== container.imageId);
    services[service] = { next, present: { ...container, isOutdated } };
  }
  return {
    services,
    error: config ? undefined : part('error').slice(-1000) || 'docker compose config failed',
  };
}

/** With `image`, answers as if `.env` named that image. Throws SSH errors. */
export async function readProject(ctx: CheckContext, dir: string, image?: string): Promise<Project> {
  return parseProject(await runCheck(ctx, projectCommand(dir, image), `ask Docker about ${dir}`, DOCKER_MS));
}

/** Returns the services that run an installation's nodes. A project may also have other installations, and users' own services. */
export const servicesOf = ({ services }: Project, at: InstalledAt): [name: string, Service][] =>
  Object.entries(services).filter(([, { next, present }]) =>
    [next, present].some(
      (each) => each?.command.includes('-mode') && each.command.includes(pathsOf(at).data),
    ),
  );

/** Returns a word of a shell script: the ID of the container in which a process runs. */
export const containerOfProcess = (pid: number): string =>
  `"$(grep -oE '[0-9a-f]{64}' /proc/${pid}/cgroup | tail -n 1)"`;
