/** The languages of DolphinDB's clients, for which Deck writes connection code. */
export const CLIENT_LANGUAGES = {
  python: 'Python',
  java: 'Java',
  cpp: 'C++',
  csharp: 'C#',
  javascript: 'JavaScript',
} as const;
export type ClientLanguage = keyof typeof CLIENT_LANGUAGES;

export const clientLanguages = Object.keys(CLIENT_LANGUAGES) as ClientLanguage[];

export const CLIENT_ACCOUNT = {
  en: 'The code reads the account from the environment variables DOLPHINDB_USER and DOLPHINDB_PASSWORD. Give each application its own account.',
  zh: '代码从环境变量 DOLPHINDB_USER 和 DOLPHINDB_PASSWORD 读取账户。请为每个应用单独创建账户。',
};

export const NEW_ADDRESSES = {
  en: 'This run updated the list of addresses for clients.',
  zh: '该任务更新了客户端使用的地址列表。',
};
