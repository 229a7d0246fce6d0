import { randomBytes } from 'node:crypto';

/** Returns a secret that no code can know. Searching for `Zq9` finds any that leaked. */
export const newSecret = (): string => `Zq9${randomBytes(6).toString('hex')}`;

/** How secrets appear in logs. Each § is one. */
export const secretShapes = [
  'login("admin", "§") => The user name or password is incorrect',
  'login(`admin, `§)',
  'login(\n  "admin",\n  "§"\n)',
  'login("admin", "§")§") => failed',
  'login("admin", "§',
  'login{"admin", "§"}',
  String.raw`run("login(\"admin\", \"§\\\")§\")")`,
  String.raw`createUser(lower("A"), "§\"§", , true)`,
  "resetPwd('bob',\n'§')",
  'changePwd ("§", "§")',
  'xdb(getHost(), 8848, "admin", "§")',
  'rpc(getControllerAlias(), createUser, "bob", "§")',
  'remoteRun(h, "login", "admin", "§")',
  'mysql::connect("db", 3306,\n"root", "§", "x")',
  'redis::run(c, "AUTH", "§")',
  'Driver={x};Uid=sa;Pwd={§;§};Database=d',
  'postgres://app:§@§/§@db/x',
  'jdbc:oracle:thin:scott/§@db',
  'https://example.test/send?key=§',
  'password = § §',
  'password: §',
  'the password is §',
  '{"clientSecret":\n "§ §", "a": 1}',
  String.raw`{\"password\":\"§\"}`,
  '{"tokens": [\n"§",\n"§"]}',
  'cfg["sasl.password"] = "§"',
  'sasl.password->§',
  '<password>§</password>',
  '#s3SecretAccessKey=§',
  'Authorization: Bearer §',
  'sent bearer §',
  'X-Api-Key: §',
  "export DB_PASS='§'\\''§'",
  './start.sh --password § -x',
  'sshpass -p § ssh h',
  'mysql -uroot -p§',
  'curl -u bob:§ h',
  'echo § | sudo -S start',
  '数据库密码：§',
  '-----BEGIN RSA PRIVATE KEY-----\n§\n§\n-----END RSA PRIVATE KEY-----',
  '-----BEGIN PRIVATE KEY-----\n§',
];

export const planted = (shape: string): string => shape.replaceAll('§', newSecret);
