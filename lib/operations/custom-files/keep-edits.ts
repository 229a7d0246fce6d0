import { z } from 'zod';
import { inspectDirectory, Marker } from '@/lib/cluster/installations/marker';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { run, runLong, tryLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { briefly, hostAction, linesOf } from '@/lib/cluster/installations/remote';
import { InstalledAt } from '@/lib/cluster/records/node';
import { flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { type Edits, findEdits } from './find-edits';
import { INIT_SCRIPT, mergeEdit } from './merge-edit';

export const SaveEditsArgs = InstalledAt.extend({
  from: z.string(),
  to: z.string(),
  /** The installed package, if it was uploaded to Deck. */
  packageId: z.string().optional(),
  /** Where the host can download the installed package. */
  url: z.url({ protocol: /^https?$/ }).optional(),
  /** All installations of the cluster on this host. */
  dirs: z.array(z.string()),
});
export type SaveEditsArgs = z.infer<typeof SaveEditsArgs>;

const Saved = z.object({
  from: z.string(),
  to: z.string(),
  /** The installed package was available. */
  compared: z.boolean(),
  /** The edited files as that package has them, in base64. */
  bases: z.record(z.string(), z.string()),
});
type Saved = z.infer<typeof Saved>;

const MAX_BYTES = 64 * 1024 * 1024;
const recordOf = (dir: string) => `${newPathsOf(dir).root}/edits.json`;
/** Holds the new package's files as they were before the merge. */
const unmergedDirOf = (dir: string) => `${newPathsOf(dir).root}/unmerged`;

/** Returns the directory that keeps the files as they were before the upgrade from this version. */
export const savedDirOf = (dir: string, version: string): string =>
  `${ownPathsOf(dir).staging}/edited-${version.replace(/[^\w.-]/g, '_')}`;

/** One character per byte, so that any encoding survives. */
async function bytesAt(ctx: HostContext, path: string): Promise<string | undefined> {
  return (await ctx.conn.readFile(path, { ...briefly(ctx), maxBytes: MAX_BYTES }))?.toString('latin1');
}

const baseOf = ({ bases }: Saved, path: string) =>
  Object.hasOwn(bases, path) ? Buffer.from(bases[path] ?? '', 'base64').toString('latin1') : undefined;

async function editsOf(ctx: HostContext, args: SaveEditsArgs): Promise<Edits> {
  const remote = { conn: ctx.conn, signal: ctx.signal, timeoutMs: ctx.step.timeoutMs };
  const found = await findEdits(remote, args, args);
  if (found.original || !args.url) return found;
  const zip = `${ownPathsOf(args.dir).staging}/installed-package.zip`;
  const fetch = [
    'if command -v curl >/dev/null',
    shell`then curl -fsSL --connect-timeout 15 --speed-limit 1 --speed-time 60 -o ${zip} ${args.url}`,
    shell`else wget -q --tries=1 --timeout=60 -O ${zip} ${args.url}; fi`,
  ].join('\n');
  const { exitCode, seen } = await tryLong(ctx, fetch, `download ${args.url}`);
  if (exitCode !== 0) ctx.log(`${args.url}: ${seen || `exit ${exitCode}`}`, 'err');
  return findEdits(remote, args, args);
}

async function requireMergeable(ctx: HostContext, args: SaveEditsArgs, saved: Saved): Promise<void> {
  const path = `${pathsOf(args).programs}/${INIT_SCRIPT}`;
  const base = baseOf(saved, INIT_SCRIPT);
  if (base === undefined) return;
  const edited = await bytesAt(ctx, path);
  const next = await bytesAt(ctx, `${newPathsOf(args.dir).server}/${INIT_SCRIPT}`);
  if (!edited || !next || mergeEdit(INIT_SCRIPT, { base, edited, next }) !== undefined) return;
  throw new AppError('UPGRADE-EDIT-CONFLICT', {
    en: `Your edits to ${path} on ${ctx.conn.address} conflict with the new version of that file in DolphinDB ${args.to}. No node has been stopped.`,
    zh: `${ctx.conn.address} 上对 ${path} 的修改与 ${args.to} 版本的该文件冲突。尚未停止任何节点。`,
    seen: `${newPathsOf(args.dir).server}/${INIT_SCRIPT}`,
    remedy: {
      en: 'Undo your edits to the original lines of dolphindb.dos. Put your own code at the end of that file or in startup.dos. Then resume the run.',
      zh: '请撤销对 dolphindb.dos 原有各行的修改，将您自己的代码放到该文件末尾或 startup.dos 中，然后继续执行。',
    },
  });
}

/** A finished upgrade leaves its record of the old version behind, so only a record of version `from` counts. */
async function isReplacing(ctx: HostContext, { dir, from }: SaveEditsArgs): Promise<boolean> {
  const record = await ctx.conn.readFile(newPathsOf(dir).oldMarker, briefly(ctx));
  return record !== undefined && Marker.parse(JSON.parse(record.toString('utf8'))).package?.version === from;
}

/** Saves the scripts, modules and calendars that an upgrade could overwrite, while the cluster still runs. Throws UPGRADE-EDIT-CONFLICT. */
export const saveEdits = hostAction<SaveEditsArgs>({
  name: 'save-edits',
  impact: 'disruptive',
  args: SaveEditsArgs,
  describe: (args) => ({
    commands: [
      shell`# compare ${INIT_SCRIPT}, modules, marketHoliday and dict with the package of ${args.from}`,
      shell`# copy the edited files to ${savedDirOf(args.dir, args.from)}; merge them when the binaries are replaced`,
    ],
  }),
  needs: () => [{ programs: ['tar', 'find', 'base64', 'sha256sum'] }],
  async check(ctx, args) {
    const state = await inspectDirectory(ctx, args.dir);
    const isUpgraded = state.kind === 'marked' && state.marker.package?.version === args.to;
    return isUpgraded || (await isReplacing(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { dir, from, to } = args;
    const { original, edited, others } = await editsOf(ctx, args);
    const bases = [...((await original?.read(edited)) ?? [])].map(([path, each]) => [
      path,
      each.toString('base64'),
    ]);
    const saved = { from, to, compared: original !== undefined, bases: Object.fromEntries(bases) };
    await requireMergeable(ctx, args, saved);
    const copy = savedDirOf(dir, from);
    const command = [
      shell`rm -rf ${copy} ${unmergedDirOf(dir)} ${ownPathsOf(dir).staging}/installed-package.zip && mkdir -p ${copy} ${newPathsOf(dir).root}`,
      shell`cd ${pathsOf(args).programs} && tar -h --hard-dereference --null -T - -cf ${copy}.tar`,
      shell`tar -C ${copy} -xpf ${copy}.tar && rm ${copy}.tar`,
      flush(quote(copy)),
    ].join(' && ');
    const stdin = [...edited, ...others].map((path) => `./${path}\0`).join('');
    await ctx.conn.exec(command, {
      ...briefly(ctx, 'save edited files'),
      timeoutMs: ctx.step.timeoutMs,
      stdin,
    });
    await ctx.conn.writeFile(recordOf(dir), JSON.stringify(saved), {
      ...briefly(ctx),
      maxBytes: MAX_BYTES,
      mode: 0o600,
    });
    ctx.log(
      original
        ? {
            en: `Edited files: ${edited.join(', ') || 'none'}`,
            zh: `已修改的文件：${edited.join('、') || '无'}`,
          }
        : {
            en: `Deck does not have the original ${from} package, so it cannot tell which DolphinDB files you edited. Deck will not carry your edits over to the new version. A copy of the old version’s files is in ${copy}`,
            zh: `Deck 没有 ${from} 的原始安装包可供比对，无法将您对 DolphinDB 自带文件的修改合并到新版本。现有文件已保存到 ${copy}`,
          },
    );
  },
});

async function applyOne(ctx: HostContext, at: InstalledAt, saved: Saved, path: string): Promise<void> {
  const { manifest } = newPathsOf(at.dir);
  const file = `${pathsOf(at).programs}/${path}`;
  const copy = `${savedDirOf(at.dir, saved.from)}/${path}`;
  const fresh = `${unmergedDirOf(at.dir)}/${path}`;
  // A second attempt must start from the package's file again.
  await run(
    ctx,
    shell`[ -e ${fresh} ] || { install -D ${file} ${fresh}.part && mv ${fresh}.part ${fresh}; }`,
  );
  const edited = (await bytesAt(ctx, copy)) ?? '';
  const next = (await bytesAt(ctx, fresh)) ?? '';
  const merged = mergeEdit(path, { base: baseOf(saved, path), edited, next });
  const content = merged ?? (saved.compared && path !== INIT_SCRIPT ? edited : undefined);
  if (content === undefined)
    return ctx.log({
      en: `replaced ${file} with the new version and saved the previous file as ${copy}`,
      zh: `${file}：已替换为新版本，原文件保存在 ${copy}`,
    });
  // From here on the file no longer counts as one of the package.
  const others = `awk ${quote('substr($0, 69) != ENVIRON["OWN"]')} ${quote(manifest)}`;
  await run(
    ctx,
    `OWN=${quote(path)} ${others} ${shell`> ${manifest}.new && mv -f ${manifest}.new ${manifest}`}`,
  );
  const mode = Number.parseInt(await run(ctx, shell`stat -c %a ${copy}`), 8);
  // A file that is a symbolic link stays one.
  const real = (await run(ctx, shell`readlink -m ${file}`)).replace(/\n$/, '');
  await ctx.conn.writeFile(real, Buffer.from(content, 'latin1'), { ...briefly(ctx), mode });
  ctx.log(
    merged === undefined
      ? {
          en: `Deck kept your version of ${file}, because your edits conflict with the new version. The new version is saved as ${fresh}`,
          zh: `${file}：您的修改与新版本冲突，已保留您修改过的文件。新版本的文件另存为 ${fresh}`,
        }
      : { en: `${file}: your edits are kept`, zh: `${file}：已保留修改` },
  );
}

/** Applies the saved edits to the files of version `to`, which have just been put in place. */
export async function applyEdits(ctx: HostContext, at: InstalledAt, to: string): Promise<void> {
  const record = await ctx.conn.readFile(recordOf(at.dir), { ...briefly(ctx), maxBytes: MAX_BYTES });
  const saved = record && Saved.parse(JSON.parse(record.toString('utf8')));
  if (saved?.to !== to) return;
  const command = [
    shell`cd ${savedDirOf(at.dir, saved.from)} && find . -type f | while IFS= read -r f; do p=${pathsOf(at).programs}/"$f"`,
    `[ ! -f "$p" ] || [ "$(sha256sum < "$f")" = "$(sha256sum < "$p")" ] || printf '%s\\n' "\${f#./}"; done`,
  ].join('\n');
  for (const path of linesOf(await runLong(ctx, command, 'find overwritten files')))
    await applyOne(ctx, at, saved, path);
}
