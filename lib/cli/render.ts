import { canBeOwn } from '@/lib/cluster/records/layout';
import { show, visible } from '@/lib/core/show';
import type { Locale } from '@/lib/core/text';
import { DEFAULT_IMAGE, isImage, renderContainers } from '@/lib/core/topology/compose';
import { readSpec } from '@/lib/core/topology/read-spec';
import { renderFiles, SpecError } from '@/lib/core/topology/render';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { isJson } from './cluster-file/parse';
import { readClusterFile } from './cluster-file/read';
import { specOf } from './cluster-file/spec';
import type { Options } from './options';
import { parseJson } from './parse-json';
import { readDecoded } from './read-files';
import { UsageError } from './usage-error';
import { writeFiles } from './write-files';

/** A plain JSON spec keeps its own rules: it can be larger, and can hold secret parameters. */
async function specIn(file: string, locale: Locale): Promise<ClusterSpec> {
  const { text } = await readDecoded(file);
  if (isJson(file, text)) {
    const json = parseJson(file, text);
    const isExtended = ['$schema', 'name', 'ssh', 'package', 'standalone'].some((key) => key in Object(json));
    if (!isExtended) return readSpec(json);
  }
  const read = await readClusterFile(file, locale, text);
  const { spec } = await specOf(read);
  for (const line of read.source.warnings) process.stderr.write(`${line}\n`);
  return spec;
}

export async function render(file: string, { out, locale, containers }: Options): Promise<number> {
  if (out === undefined) throw new UsageError({ en: 'render needs --out DIR', zh: 'render 需要 --out DIR' });
  try {
    const spec = await specIn(file, locale);
    const files = containers ? renderContainers(spec, containers) : renderFiles(spec);
    await writeFiles(out, files);
    process.stdout.write(
      Object.keys(files)
        .map((name) => `${name}\n`)
        .join(''),
    );
    return 0;
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    const lines = error.problems
      .slice(0, 50)
      .map(({ path, text }) => `${show(path)}: ${visible(text[locale])}`);
    throw new UsageError(lines.join('\n'));
  }
}

export function containersOf({
  runtime,
  image,
  dir,
}: Record<'runtime' | 'image' | 'dir', string | undefined>) {
  if (runtime === undefined || runtime === 'process') {
    if (image ?? dir)
      throw new UsageError({
        en: '--image and --dir need --runtime compose',
        zh: '--image 和 --dir 须与 --runtime compose 同用',
      });
    return {};
  }
  if (runtime !== 'compose')
    throw new UsageError({
      en: '--runtime must be process or compose',
      zh: '--runtime 只能是 process 或 compose',
    });
  const containers = { image: image ?? DEFAULT_IMAGE, dir: (dir ?? '/opt/dolphindb').replace(/\/+$/, '') };
  if (!isImage(containers.image))
    throw new UsageError({
      en: `not an image: ${show(containers.image)}`,
      zh: `不是有效的镜像名：${show(containers.image)}`,
    });
  if (!canBeOwn(containers.dir))
    throw new UsageError({
      en: `${show(containers.dir)}: --dir must be an absolute path to a dedicated directory, without special characters`,
      zh: `${show(containers.dir)}：--dir 须为专用目录的绝对路径，且不含特殊字符`,
    });
  return { containers };
}
