import { canBeOwn } from '@/lib/cluster/records/layout';
import { ClusterName, InstallDir } from '@/lib/cluster/records/schemas';
import { isStandalone } from '@/lib/core/topology/roles';
import type { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import { type ReadFile, readClusterFile } from '../../cluster-file/read';
import { type FileSpec, specOf } from '../../cluster-file/spec';
import type { Context } from '../context';
import { type Artifact, artifactOf } from './artifacts';
import { policiesOf } from './policies';

/** What a cluster file asks for. */
export interface Wanted extends ReadFile, FileSpec {
  name: string;
  installDir: string | undefined;
  package: Artifact;
  licence: Artifact;
  policies: PolicyInput[];
  password?: string | undefined;
}

/** Reads and checks a cluster file without calling Deck. Throws `UsageError`. */
export async function readWanted(path: string, { out, flags }: Context): Promise<Wanted> {
  const read = await readClusterFile(path, out.locale);
  const { file, source } = read;
  const { spec, fit, numbered } = await specOf(read);
  for (const line of source.warnings) out.progress(line);
  const { data: name } = ClusterName.safeParse(flags.name ?? file.name);
  if (!name)
    throw source.error('name', {
      en: 'give the cluster a name of at most 60 characters, with this key or --name. It cannot contain line breaks or other control characters',
      zh: '请通过此键或 --name 指定不超过 60 个字符的集群名称，名称不能包含换行符或其他控制字符',
    });
  out.subject.cluster = name;
  const installDir = file.installDir?.replace(/\/+$/, '');
  if (installDir !== undefined && !(canBeOwn(installDir) && InstallDir.safeParse(installDir).success))
    throw source.error('installDir', {
      en: 'use the absolute path of a dedicated directory on the hosts, with only letters, digits and . _ -',
      zh: '请使用主机上专用目录的绝对路径，只能包含字母、数字和 . _ -',
    });
  const policies = policiesOf(read, spec);
  const pack = await artifactOf('package', read);
  if (pack.image && isStandalone(spec))
    throw source.error('package', {
      en: 'a standalone server needs a ZIP package, not an image',
      zh: '单节点须使用 ZIP 安装包，不能使用镜像',
    });
  return {
    ...read,
    spec,
    fit,
    numbered,
    name,
    installDir,
    policies,
    package: pack,
    licence: await artifactOf('licence', read),
  };
}
