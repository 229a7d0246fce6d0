import type { Invocation } from '../invocation';
import type { Options } from '../options';
import type { Command, Positional } from './command';

const DIR: Positional = {
  name: 'DIR',
  about: { en: 'A directory with config files at any depth', zh: '包含配置文件的目录（含子目录）' },
  needs: 'a directory',
  completes: 'file',
};

async function optionsOf({ flags, locale }: Invocation): Promise<Options> {
  const { json = false, out, runtime, image, dir } = flags;
  const forContainers = [runtime, image, dir].some((value) => value !== undefined);
  return {
    json,
    locale,
    out,
    ...(forContainers && (await import('../render')).containersOf({ runtime, image, dir })),
  };
}

export const localCommands: Command[] = [
  {
    name: 'init',
    kind: 'local',
    summary: { en: 'Print a cluster file to start from', zh: '输出集群文件模板' },
    flags: [],
    examples: [
      [
        'deck init > prod.yaml',
        {
          en: 'Save it, edit it, then run "deck deploy prod.yaml --fix"',
          zh: '保存并修改后，执行“deck deploy prod.yaml --fix”',
        },
      ],
    ],
    load: async () => (await import('../init')).init,
  },
  {
    name: 'lint',
    kind: 'local',
    summary: { en: 'Check config files', zh: '检查配置文件' },
    positionals: [DIR],
    flags: ['json'],
    examples: [
      [
        'deck lint /opt/dolphindb',
        { en: 'Check an installation; exits with 1 on errors', zh: '检查安装目录，有错误时退出码为 1' },
      ],
    ],
    load: async () => {
      const { lint } = await import('../lint');
      return async (call) => lint(call.argument ?? '', await optionsOf(call));
    },
  },
  {
    name: 'explain',
    kind: 'local',
    summary: { en: 'Find known problems in server logs', zh: '在日志中查找已知问题' },
    positionals: [
      {
        name: 'FILE',
        about: { en: 'Log files; - or none reads standard input', zh: '日志文件；为 - 或省略时读取标准输入' },
        optional: true,
        many: true,
        completes: 'file',
      },
    ],
    flags: ['json'],
    examples: [['deck explain datanode1.log', { en: 'Show causes and remedies', zh: '查看原因和处理方法' }]],
    load: async () => {
      const { explainFiles } = await import('../explain');
      return async (call) => explainFiles(call.args, await optionsOf(call));
    },
  },
  {
    name: 'render',
    kind: 'local',
    summary: { en: 'Write the config files of a cluster file', zh: '按集群文件生成配置文件' },
    positionals: [
      {
        name: 'FILE',
        about: { en: 'A cluster file or spec', zh: '集群文件或集群规格' },
        needs: 'a file',
        completes: 'file',
      },
    ],
    flags: ['out', 'runtime', 'image', 'dir'],
    flagHelp: { out: { en: 'The directory to write to (required)', zh: '输出目录（必填）' } },
    examples: [
      [
        'deck render prod.yaml --out config',
        { en: 'Write one directory per host', zh: '为每台主机生成一个目录' },
      ],
    ],
    load: async () => {
      const { render } = await import('../render');
      return async (call) => render(call.argument ?? '', await optionsOf(call));
    },
  },
  {
    name: 'parse',
    kind: 'local',
    summary: { en: 'List the nodes that config files describe', zh: '列出配置文件中的节点' },
    positionals: [DIR],
    flags: ['json'],
    examples: [['deck parse /opt/dolphindb --json', { en: 'List the nodes by role', zh: '按角色列出节点' }]],
    load: async () => {
      const { parse } = await import('../parse');
      return async (call) => parse(call.argument ?? '', await optionsOf(call));
    },
  },
  {
    name: 'schema',
    kind: 'local',
    summary: { en: 'Print the JSON Schema of cluster files', zh: '输出集群文件的 JSON Schema' },
    flags: [],
    examples: [
      ['deck schema > cluster.schema.json', { en: 'Save it for your editor', zh: '保存后供编辑器使用' }],
    ],
    load: async () => (await import('../schema')).printSchema,
  },
  {
    name: 'completion',
    kind: 'local',
    summary: { en: 'Print a completion script for your shell', zh: '输出 shell 自动补全脚本' },
    description: {
      en: 'Tab then completes commands and options. With a connection to Deck, it also completes clusters, nodes, versions and the ids of recent runs.',
      zh: '之后可按 Tab 补全命令和选项。能连接 Deck 时，还可补全集群、节点、版本号和最近任务的 ID。',
    },
    positionals: [
      {
        name: 'SHELL',
        about: { en: 'bash, zsh or fish', zh: 'bash、zsh 或 fish' },
        needs: 'a shell: bash, zsh or fish',
        completes: ['bash', 'zsh', 'fish'],
      },
    ],
    flags: [],
    examples: [
      ['deck completion bash >> ~/.bashrc', { en: 'Set up bash', zh: '配置 bash' }],
      ['deck completion zsh >> ~/.zshrc', { en: 'Set up zsh', zh: '配置 zsh' }],
      ['deck completion fish > ~/.config/fish/completions/deck.fish', { en: 'Set up fish', zh: '配置 fish' }],
    ],
    load: async () => (await import('../completion/scripts')).printScript,
  },
  {
    name: 'help',
    kind: 'local',
    summary: { en: 'Show the help of a command', zh: '查看命令的帮助' },
    positionals: [
      { name: 'COMMAND', about: { en: 'The name of a command', zh: '命令名称' }, optional: true, many: true },
    ],
    flags: [],
    examples: [['deck help config apply', { en: 'Show its options and examples', zh: '查看其选项和示例' }]],
    load:
      async () =>
      ({ showHelp }) =>
        showHelp(),
  },
  {
    name: 'version',
    kind: 'local',
    summary: { en: 'Print the version of this program', zh: '输出本程序的版本' },
    flags: [],
    examples: [['deck version', { en: 'Print only the number', zh: '只输出版本号' }]],
    load: async () => (await import('../version')).printVersion,
  },
];
