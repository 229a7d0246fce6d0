// Which directories of a node can come from the host when it runs in a container.
import path from 'node:path';
import { parameter } from '@/lib/core/config/catalogue';
import { writtenBy } from '@/lib/core/config/data-directories';
import type { Text } from '@/lib/core/text';

/** Where DolphinDB's images keep the binaries. */
export const IMAGE_PROGRAMS = '/data/ddb/server';

const SYSTEM = /^(\/usr(\/local)?)?(\/(s?bin|lib|lib64|etc|dev)?)?$|^\/(proc|sys)(\/|$)/;

/** False if a mount at this path would hide the image's binaries or its system files. */
export const isMountable = (location: string): boolean =>
  !`${IMAGE_PROGRAMS}/`.startsWith(`${location}/`) && !SYSTEM.test(location);

/** Returns a path that can be mounted instead, on the same disk where possible. */
export const mountablePath = (location: string): string =>
  path.posix.resolve('/data/dolphindb', location.replace(/^\/(data(\/|$))?/, ''));

export const whyUnmountable = (location: string): Text => ({
  en: `${location} cannot be mounted from the host, because that would hide the programs in the container. Use ${mountablePath(location)} instead`,
  zh: `${location} 无法从主机挂载，否则会遮住容器内的程序。请改用 ${mountablePath(location)}`,
});

/** Returns the local directories that a node writes to because of this setting. */
export function directoriesFor(setting: { name: string; value: string }, home: string): string[] {
  const name = parameter(setting.name)?.name ?? setting.name;
  return setting.value
    .split(',')
    .filter((value) => value.trim() && !value.trim().startsWith('s3:'))
    .flatMap((value) => writtenBy({ name, value }, home))
    .map((location) => (/File(Path)?$/.test(name) ? path.posix.dirname(location) : location));
}
