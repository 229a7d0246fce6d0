import { ImageArgs } from '@/lib/cluster/installations/args';
import { claim } from '@/lib/cluster/installations/claim';
import { imageIdOf } from '@/lib/cluster/installations/image';
import { ownMarkerIn, readText } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { sources } from '@/lib/cluster/records/sources';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { Remedy, Text } from '@/lib/core/text';
import type { HostContext } from '@/lib/runs/action';
import { needsPackageFile } from './package-file';

async function areClaimed(ctx: HostContext, args: ImageArgs): Promise<boolean> {
  const markers = [];
  for (const dir of args.dirs) markers.push(await ownMarkerIn(ctx, dir, args));
  return markers.every(Boolean);
}

const elsewhere = {
  en: 'Check that the image name is correct and that the host can reach the registry. Alternatively, export the image with docker save and upload the file to Deck.',
  zh: '请检查镜像名称以及主机能否访问镜像仓库，或改为将导出的镜像上传到 Deck。',
};

/** Known causes, by the container engine's error message. */
const CAUSES: { pattern: Pick<RegExp, 'test'>; code: string; text: Text; remedy: Remedy }[] = [
  {
    pattern: { test: (seen: string) => mentionsError(seen, 'full') },
    code: 'IMAGE-NO-SPACE',
    text: { en: 'the disk that stores images is full', zh: '存放镜像的磁盘已满' },
    remedy: {
      en: 'Free up disk space, for example with docker image prune, then resume.',
      zh: '请清理磁盘（例如 docker image prune）后继续执行。',
    },
  },
  {
    pattern: /manifest unknown|not found|access denied|no matching manifest|unauthorized/i,
    code: 'IMAGE-NONE',
    text: { en: 'the container registry did not provide the image', zh: '镜像仓库未提供该镜像' },
    remedy: elsewhere,
  },
];

function notThere(address: string, image: string, seen: string): AppError {
  const { code, text, remedy } = CAUSES.find(({ pattern }) => pattern.test(seen)) ?? {
    code: 'IMAGE-FAILED',
    text: { en: 'the container engine reported an error', zh: '容器引擎执行失败' },
    remedy: elsewhere,
  };
  const message = {
    en: `${address} could not get the image ${image}: ${text.en}.`,
    zh: `${address} 无法获取镜像 ${image}：${text.zh}。`,
  };
  return new AppError(code, { ...message, seen: seen.slice(-1500), remedy });
}

/** Makes the engine pull or load an image, verifies that it exists, and returns its id. */
async function fetchImage(ctx: HostContext, image: string, command: string): Promise<string> {
  const { exitCode, stderr } = await ctx.conn.exec(command, {
    timeoutMs: ctx.step.timeoutMs,
    signal: ctx.signal,
    label: command,
    check: false,
    onLine: (stream, line) => ctx.log(line, stream),
  });
  const id = exitCode === 0 ? await imageIdOf(ctx, image) : undefined;
  if (!id) throw notThere(ctx.conn.address, image, stderr.trim() || `exit ${exitCode}`);
  ctx.log(`${image}: ${id}`);
  return id;
}

/** Pulls an image on one host, unless the host already has it. */
export const pullImage = hostAction<ImageArgs>({
  name: 'pull-image',
  impact: 'disruptive',
  args: ImageArgs,
  describe: ({ dirs, package: { fileName } }) => ({
    commands: [...dirs.map((dir) => shell`mkdir -p ${dir}/.deck`), shell`docker pull ${fileName}`],
  }),
  async check(ctx, args) {
    const isThere = (await areClaimed(ctx, args)) && (await imageIdOf(ctx, args.package.fileName));
    return isThere ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { fileName } = args.package;
    for (const dir of args.dirs) await claim(ctx, dir, args);
    if (await imageIdOf(ctx, fileName)) return;
    await fetchImage(ctx, fileName, shell`docker pull ${fileName}`);
  },
});

/**
 * Returns the path that records which file an image was loaded from. The name alone could belong to a different
 * image.
 */
const loadedPath = ({ dirs, package: { sha256 } }: ImageArgs) =>
  `${ownPathsOf(dirs[0] ?? '').staging}/image-${sha256?.slice(0, 12)}`;

async function isLoaded(ctx: HostContext, args: ImageArgs): Promise<boolean> {
  if (!(await areClaimed(ctx, args))) return false;
  const loaded = await readText(ctx, loadedPath(args));
  const id = await imageIdOf(ctx, args.package.fileName);
  return Boolean(id) && loaded?.trim() === id;
}

/** Sends a saved image to one host and loads it into the container engine. */
export const loadImage = hostAction<ImageArgs>({
  name: 'load-image',
  impact: 'disruptive',
  args: ImageArgs,
  describe: ({ dirs, file = '', package: { fileName, sha256 } }) => ({
    commands: [
      ...dirs.map((dir) => shell`mkdir -p ${dir}/.deck`),
      shell`# from Deck: scp ${fileName} <host>:${file}`,
      shell`echo ${`${sha256}  ${file}`} | sha256sum -c`,
      shell`docker load -i ${file} && rm ${file}`,
    ],
  }),
  preflight: needsPackageFile(isLoaded),
  check: async (ctx, args) => ((await isLoaded(ctx, args)) ? 'done' : 'needed'),
  async apply(ctx, args) {
    const { file = '', dirs } = args;
    const saved = await sources().packageFile(args.package.id);
    for (const dir of dirs) await claim(ctx, dir, args);
    await ctx.conn.upload(saved.path, file, {
      timeoutMs: ctx.step.timeoutMs,
      signal: ctx.signal,
      sha256: args.package.sha256 ?? saved.sha256,
      sizeBytes: saved.sizeBytes,
      onProgress: (sent) => ctx.progress(sent, saved.sizeBytes, 'bytes'),
    });
    const id = await fetchImage(ctx, args.package.fileName, shell`docker load -i ${file}`);
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    await ctx.conn.writeFile(loadedPath(args), `${id}\n`, options);
    await ctx.conn.exec(`rm -f ${quote(file)}`, options);
  },
});
