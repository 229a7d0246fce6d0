import type { Locale } from '@/lib/core/text';
import type { Invocation } from './invocation';

export function starterFile(locale: Locale): string {
  const note = (en: string, zh: string): string => `# ${{ en, zh }[locale]}`;
  return `${note('Edit this file, then run "deck deploy FILE --fix". "deck schema" lists every key.', '修改本文件后执行“deck deploy FILE --fix”。全部字段见“deck schema”。')}
name: prod
environment: production ${note('or disaster-recovery, staging, test or development', '或 disaster-recovery、staging、test、development')}

${note('A path relative to this file, or the version of a package in Deck.', '相对于本文件的路径，或 Deck 中已有安装包的版本号。')}
package: ./DolphinDB_Linux64_V3.00.2.zip
${note('Without this line, Deck uses the only uploaded licence, or else the one in the package.', '删除此行则使用唯一已上传的许可证，否则使用安装包自带的许可证。')}
licence: ./dolphindb.lic

${note('Secrets are always {env: VARIABLE} or {file: PATH}.', '机密信息只能写成 {env: 变量名} 或 {file: 路径}。')}
${note('The new password of the DolphinDB user admin, 6 to 20 characters.', 'DolphinDB 用户 admin 的新密码，6 到 20 个字符。')}
adminPassword: {env: DECK_ADMIN_PASSWORD}

ssh:
  user: dolphindb
  privateKey: {file: ~/.ssh/id_ed25519} ${note('or', '或')} password: {env: SSH_PASSWORD}
  sudo: nopasswd ${note('or none, or password with sudoPassword', '或 none，或 password（需填写 sudoPassword）')}
  port: 22

${note('Each host gets a data node and a compute node. Three hosts give high availability.', '每台主机部署一个数据节点和一个计算节点。三台主机即为高可用集群。')}
${note('For a single server, keep one host and add "standalone: true".', '如需单节点部署，请只保留一台主机并添加“standalone: true”。')}
${note('A host that is not in ~/.ssh/known_hosts needs "hostKey: SHA256:…".', '不在 ~/.ssh/known_hosts 中的主机需填写“hostKey: SHA256:…”。')}
hosts:
  - address: 192.0.2.1
  - address: 192.0.2.2
  - address: 192.0.2.3

${note('With sudo and systemd, the cluster starts after a reboot. Its metadata is backed up daily.', '具备 sudo 和 systemd 时，集群会在主机重启后自动启动。元数据每天自动备份。')}
${note('To decline a default, write for example "options: {logRetention: false}".', '如不需要某个默认选项，可写成“options: {logRetention: false}”。')}

${note('Table backups need a policy. Deploying one takes an administrator’s token.', '库表备份需要备份策略。部署备份策略需使用管理员令牌。')}
backupPolicies:
  - name: nightly
    directory: /home/dolphindb/backup
    cron: "0 2 * * *"
`;
}

export async function init({ locale }: Invocation): Promise<number> {
  process.stdout.write(starterFile(locale));
  return 0;
}
