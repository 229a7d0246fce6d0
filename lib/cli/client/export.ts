import { writeFile } from 'node:fs/promises';
import { Document, isScalar, visit } from 'yaml';
import { visible } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { ClusterFile } from '@/lib/operations/deploy/file/schema';
import { escapeControls, printableJson } from '../printable';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { EXIT } from './failure';

const HEADING: Text = {
  en: 'To deploy on other hosts, change name, environment and each host’s address and hostKey, and set the variables named by env.',
  zh: '如需部署到其他主机，请修改 name、environment 以及各主机的 address 和 hostKey，并设置 env 指定的环境变量。',
};

function asYaml(file: ClusterFile, comments: string[]): string {
  const document = new Document(file, { compat: 'yaml-1.1' });
  document.commentBefore = comments.map((line) => ` ${visible(line)}`).join('\n');
  visit(document, {
    Scalar(_, scalar) {
      const text = String(scalar.value);
      if (escapeControls(text) !== text) scalar.type = 'QUOTE_DOUBLE';
    },
    Map(_, map) {
      map.flow = (map.has('env') || map.has('alias')) && map.items.every(({ value }) => isScalar(value));
    },
  });
  return escapeControls(document.toString({ lineWidth: 0 }));
}

/** Writes a cluster's file to standard output, or to --out. */
export const exportCluster: ClientCommand = async (name, { api, out, flags }) => {
  const { id } = await api.cluster(name);
  const { file, notes } = await api.get<{ file: ClusterFile; notes: Text[] }>(`/clusters/${id}/export`);
  for (const note of notes) out.progress(note);
  const json = out.json || /\.json$/i.test(flags.out ?? '');
  const text = json
    ? printableJson(file)
    : asYaml(
        file,
        [HEADING, ...notes].map((each) => out.t(each)),
      );
  if (flags.out === undefined || out.json) process.stdout.write(text);
  if (flags.out === undefined) return EXIT.ok;
  await writeFile(flags.out, text, { flag: flags.force ? 'w' : 'wx' }).catch(
    (error: NodeJS.ErrnoException) => {
      throw error.code === 'EEXIST'
        ? new UsageError({
            en: `${flags.out} exists: add --force to replace it`,
            zh: `${flags.out} 已存在：如需覆盖，请添加 --force`,
          })
        : error;
    },
  );
  return EXIT.ok;
};
