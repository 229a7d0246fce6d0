// Asks Docker about a container that a take-over replaces.

import { posix } from 'node:path';
import { z } from 'zod';
import {
  type Container,
  composeYaml,
  parseContainers,
} from '@/lib/cluster/installations/containers/docker-output';
import { DOCKER_MS } from '@/lib/cluster/installations/containers/project';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';

const Fields = z.record(z.string(), z.unknown());
export type Fields = z.infer<typeof Fields>;

/** Returns a JSON object, or an empty one for any other value. */
export const fieldsOf = (value: unknown): Fields => Fields.safeParse(value).data ?? {};
export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

/** It holds secrets, so it must never be stored or logged. */
export interface OldContainer extends Container {
  /** These three are as `docker inspect` prints them. */
  config: Fields;
  hostConfig: Fields;
  mountDetails: Fields[];
  /** The part of `config` that comes from the image. */
  imageConfig: Fields;
  /** The image's name now leads to another image, or to none. */
  isRetagged: boolean;
  /** From `docker compose config`. Empty if Compose can no longer read the project. */
  project: Fields;
}

/** A syntax error would quote the text, with its secrets. */
function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Names the project's files as the user did who started it. */
function configCommand({ labels }: Container): string {
  const dir = labels['project.working_dir'] ?? '/';
  const files = (flag: string, list = ''): string[] =>
    list.split(',').flatMap((file) => (file ? [flag, posix.resolve(dir, file)] : []));
  const options = [
    ...['--project-directory', dir, '-p', labels.project ?? ''],
    ...files('-f', labels['project.config_files']),
    ...files('--env-file', labels['project.environment_file']),
  ];
  return shell`docker compose ${options} config`;
}

export const readContainers = async (ctx: CheckContext, ids: string[]): Promise<Container[]> =>
  parseContainers(
    await runCheck(ctx, shell`docker container inspect ${ids}`, 'inspect the containers', DOCKER_MS),
  );

/** Throws if Docker does not know the container. */
export async function readOldContainer(ctx: CheckContext, id: string): Promise<OldContainer> {
  const ask = (command: string): Promise<string> =>
    runCheck(ctx, command, `inspect the container ${id.slice(0, 12)}`, DOCKER_MS);
  const json = await ask(shell`docker container inspect ${id}`);
  const [inspected] = listOf(jsonIn(json)).map(fieldsOf);
  const [container] = inspected ? parseContainers(json) : [];
  if (!inspected || !container) throw new Error(`Docker did not describe the container ${id}`);
  const commands = [
    shell`docker image inspect -f '{{json .Config}}' ${container.imageId ?? ''}`,
    shell`docker image inspect -f '{{.Id}}' -- ${container.image}`,
    configCommand(container),
  ];
  const output = await ask(commands.map((each) => `${each} 2>/dev/null; echo; echo '#'`).join('\n'));
  const [image = '', named = '', project = ''] = output.split(/^#$/m);
  return {
    ...container,
    config: fieldsOf(inspected.Config),
    hostConfig: fieldsOf(inspected.HostConfig),
    mountDetails: listOf(inspected.Mounts).map(fieldsOf),
    imageConfig: fieldsOf(jsonIn(image)),
    isRetagged: named.trim() !== inspected.Image,
    project: fieldsOf(composeYaml(project)),
  };
}
