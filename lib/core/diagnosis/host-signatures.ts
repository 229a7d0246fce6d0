import type { Remedy, Text } from '@/lib/core/text';
import { ANY_LEVEL, type Signature, sign } from './signature';

export const diskRemedy: Remedy = {
  en: 'Free some disk space. Restart any node that was started while the disk was full. If a run failed, start the operation again. If table data fills the disk, go on to delete old data under Data → Free up space, or add a volume.',
  zh: '请清理磁盘空间，并重启在磁盘写满期间启动的节点；若任务因此失败，请重新发起操作。若磁盘被表数据占满，请随后到“数据 → 释放空间”删除旧数据，或添加数据卷。',
  targets: ['page data', 'operation add-volume'],
};

export const killedRemedy: Text = {
  en: 'Lower maxMemSize until the nodes on this host together use at most 80% of its memory, or add memory.',
  zh: '请调小 maxMemSize，使该主机上各节点的 maxMemSize 之和不超过主机内存的 80%，或增加内存。',
};

export const crashRemedy: Text = {
  en: 'Send the core file and the log to DolphinDB support. Check that plugins have the same version as the server.',
  zh: '请将 core 文件和日志提供给 DolphinDB 技术支持，并检查插件版本是否与 server 一致。',
};

/** The kernel logs this for any program. A renamed executable usually keeps one of these words. */
const isDolphinDb = (program: string): boolean => program === '' || /dolphin|ddb/i.test(program);

/** Messages of the shell, the loader, the kernel and Docker, and the server's errors about its host. */
export const hostSignatures: Signature[] = [
  sign(
    'START-LIBRARY-MISSING',
    'fatal',
    /error while loading shared libraries: ([^\s:]+)|^(?!.*dynamic library).*version [`']((?:GLIBC|CXXABI)[^']*)' not found/,
    { en: 'A system library is missing on the host: $1.', zh: '主机缺少系统库：$1。' },
    {
      en: 'Run `ldd server/dolphindb` on the host and install the libraries marked "not found". If a GLIBC or CXXABI version is missing, the operating system is too old for this package.',
      zh: '请在主机上执行 ldd server/dolphindb，安装显示 not found 的库。若缺少所需的 GLIBC 或 CXXABI 版本，说明操作系统对该安装包而言过旧。',
    },
  ),
  sign(
    'START-WRONG-ARCHITECTURE',
    'fatal',
    /[Ee]xec format error|cannot execute binary file/,
    { en: 'The package was built for a different CPU architecture.', zh: '安装包与主机的 CPU 架构不符。' },
    {
      en: 'Choose the package for the host’s CPU architecture, which `uname -m` shows.',
      zh: '请选择与主机 CPU 架构匹配的安装包，架构可用 uname -m 查看。',
    },
  ),
  sign(
    'START-NOT-EXECUTABLE',
    'fatal',
    /^(?!(?:mkdir|touch|cp|mv|rm|ls|Failed to open)\b).*dolphindb['"’”]?[:：] ?(?:Permission denied|cannot execute)|^nohup: .*dolphindb.*Permission denied/,
    {
      en: 'The user who starts the node has no permission to run the dolphindb binary.',
      zh: '启动节点的用户没有 dolphindb 文件的执行权限。',
    },
    {
      en: 'Run `chmod +x server/dolphindb` as the file’s owner, and check that the file system is not mounted noexec.',
      zh: '以文件属主身份执行 chmod +x server/dolphindb，并确认所在文件系统未以 noexec 挂载。',
    },
  ),
  sign(
    'START-NO-PROGRAMME',
    'fatal',
    /^(?!(?:mkdir|touch|cp|mv|rm|ls|Failed to open)\b).*dolphindb['"’”]?[:：] ?(?:No such file or directory|(?:command )?not found)/,
    { en: 'The start script cannot find the dolphindb binary.', zh: '启动脚本找不到 dolphindb 可执行文件。' },
    {
      en: 'Run the start script from the directory server/clusterDemo. If the dolphindb binary is missing, unpack the package again.',
      zh: '请在 server/clusterDemo 目录中执行启动脚本；若 dolphindb 可执行文件缺失，请重新解压安装包。',
    },
  ),
  sign(
    'START-CONTAINER-COMMAND',
    'fatal',
    /exec user process caused:? "?no such file or directory|^exec \S+: no such file or directory|\^M: bad interpreter/,
    {
      en: 'The start script cannot be run, usually because it has Windows line endings.',
      zh: '无法执行启动脚本，通常是因为脚本使用了 Windows 换行符。',
    },
    {
      en: 'Convert the start script to Unix line endings with `dos2unix`. If the node runs in a container, convert the script default_cmd and rebuild the image.',
      zh: '请用 dos2unix 将启动脚本转换为 Unix 换行符。若节点运行在容器中，请转换 default_cmd 脚本并重新构建镜像。',
    },
  ),
  sign(
    'START-COMPOSE-VOLUME',
    'fatal',
    /no declaration was found in the volumes section|refers to undefined volume/,
    {
      en: 'The Compose file uses a volume that it does not declare.',
      zh: 'Compose 文件使用了未声明的数据卷。',
    },
    {
      en: 'In the Compose file, declare the volume under `volumes`. If you meant a directory on the host, start its path with `./` or `/`.',
      zh: '请在 Compose 文件的 volumes 中声明该数据卷。若要挂载的是宿主机目录，路径须以 ./ 或 / 开头。',
    },
  ),
  sign(
    'START-TIME-ZONES',
    'fatal',
    /Can['’]t find time ?zone database/,
    { en: 'The host or container has no time zone database.', zh: '主机或容器中没有时区数据库。' },
    {
      en: 'Install the tzdata package, or set the tzdb parameter to the directory of the time zone database.',
      zh: '请安装 tzdata 软件包，或用 tzdb 参数指定时区数据库目录。',
    },
  ),
  sign(
    'START-DISK-FULL',
    'obstacle',
    /No space left on device|Disk quota exceeded/i,
    { en: 'The host’s disk is full.', zh: '主机磁盘已满。' },
    diskRemedy,
  ),
  {
    ...sign(
      'START-OUT-OF-MEMORY',
      'fatal',
      /(?:[Oo]ut of memory: Kill(?:ed)? process|Killed process(?= \d))(?: \d+)?(?:,? (?:UID \d+, )?\(([^)]*)\))?|oom-kill:.*\btask=([^,]*)/,
      {
        en: 'The kernel killed the process because the host or container ran out of memory.',
        zh: '主机或容器内存耗尽，进程被内核终止（OOM Killer）。',
      },
      killedRemedy,
    ),
    accepts: isDolphinDb,
  },
  sign(
    'START-OUT-OF-MEMORY',
    'fatal',
    /^(?:terminate called|what\(\):|The ChunkNode failed to initialize|ChunkNode service comes up|Failed to start DFSMaster).*(?:bad_alloc|MemoryException|[Oo]ut of memory|Cannot allocate memory)/,
    { en: 'The process could not allocate memory and exited.', zh: '进程无法申请到内存，已退出。' },
    {
      en: 'Check free memory on the host and `ulimit -v`. If the host has memory to spare, raise maxMemSize as far as the licence allows.',
      zh: '请检查主机可用内存和 ulimit -v；若主机内存充足，请在授权许可允许的范围内调大 maxMemSize。',
    },
  ),
  {
    ...sign(
      'START-CRASHED',
      'fatal',
      /(?:([^\s[\]]{1,16})\[\d+\]:? )?(?:segfault at|general protection ip)|Segmentation fault|\(core dumped\)|^terminate called (?:after|without)/,
      { en: 'The process crashed.', zh: '进程异常崩溃。' },
      crashRemedy,
    ),
    accepts: isDolphinDb,
  },
  {
    ...sign(
      'START-CRASHED',
      'fatal',
      /^Received signal:? (?:4|6|7|8|11)\b/,
      { en: 'The process crashed.', zh: '进程异常崩溃。' },
      crashRemedy,
    ),
    levels: ANY_LEVEL,
  },
  sign(
    'START-KILLED',
    'fatal',
    // What a shell prints when its child gets SIGKILL, in English and Chinese.
    /^(?:\[\d+\][+-]?\s+(?:\d+ )?|\S+: (?:line |行 |第 )?\d+(?: 行)?[:：]\s*\d+ )?(?:Killed|已杀死)(?:$| .*\/dolphindb\b)/,
    {
      en: 'The process was killed. Either the kernel killed it because memory ran out, or someone ran kill -9.',
      zh: '进程被强制终止：可能是内存不足被内核终止，也可能是被 kill -9 结束。',
    },
    {
      en: 'Run `dmesg -T | grep dolphindb` on the host. If it reports “Out of memory”, lower maxMemSize or add memory.',
      zh: '请在主机上执行 dmesg -T | grep dolphindb；若显示 Out of memory，请调小 maxMemSize 或增加内存。',
    },
  ),
  sign(
    'LOG-OPEN-FILES',
    'obstacle',
    /Too many open files/,
    { en: 'The node has reached its limit of open files.', zh: '节点打开的文件数已达到上限。' },
    {
      en: 'Raise `ulimit -n` (LimitNOFILE under systemd) to at least 102400, then restart all DolphinDB processes on the host.',
      zh: '请将 ulimit -n（systemd 中为 LimitNOFILE）调至 102400 以上，然后重启该主机上的所有 DolphinDB 进程。',
    },
  ),
];
