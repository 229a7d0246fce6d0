// What an administrator does with Docker, without Deck. Each installation is a Compose project.
import { randomUUID } from 'node:crypto';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { DISK, Hosts, type Node } from '../hosts';

export const DATA_DISK = `${DISK}/first`;
export const OVERRIDE = 'compose.override.yaml';

interface UserFile {
  host: number;
  container: string;
  path: string;
  content: string;
}

export class ContainerHosts extends Hosts {
  private readonly files: UserFile[] = [];

  /** With a data disk, `volumes` is outside the installation. */
  constructor(readonly hasDataDisk: boolean) {
    super();
  }

  protected override workDir = ({ dir }: Node): string => dir;

  /** The nodes that have a Compose service, which is named after their role. */
  services = (): Node[] => this.ofRoles('controller', 'agent');

  volumeOf = ({ dir, alias }: Node): string =>
    this.hasDataDisk ? `${DATA_DISK}/${alias}` : `${dir}/data/${alias}/storage`;

  /** Runs a command in all projects at once. `line` gets the project's nodes. */
  async inProjects(line: (nodes: Node[]) => string): Promise<void> {
    const projectOf = ({ host, dir }: Node): string => `${host}:${dir}`;
    await Promise.all(
      [...new Set(this.nodes.map(projectOf))].map((project) => {
        const nodes = this.nodes.filter((node) => projectOf(node) === project);
        return this.each(nodes.slice(0, 1), () => line(nodes));
      }),
    );
  }

  /** Replaces every project's override file. `settings` gets a service's node and the project's data nodes. */
  writeOverrides(settings: (service: Node, dataNodes: Node[]) => object): Promise<void> {
    return this.inProjects((nodes) => {
      const dataNodes = this.dataNodes().filter((node) => nodes.includes(node));
      const own = this.services().filter((node) => nodes.includes(node));
      const services = Object.fromEntries(own.map((node) => [node.role, settings(node, dataNodes)]));
      return `echo '${JSON.stringify({ services })}' > ${OVERRIDE}`;
    });
  }

  protected override launch(nodes: Node[]): Promise<void> {
    return this.each(nodes, ({ role }) => `docker compose up -d --no-recreate ${role}`);
  }

  override async stop(): Promise<void> {
    await this.each(this.ofRoles('agent'), () => 'docker compose stop agent');
    await this.inProjects(() => 'docker compose stop');
  }

  override async reboot(how: 'stop' | 'kill', hosts?: string[]): Promise<void> {
    await super.reboot(how, hosts);
    await everywhere(`timeout 120 sh -c 'until docker info >/dev/null 2>&1; do sleep 0.2; done'`);
  }

  /** Writes a new file in a directory of a service's container, and returns its path. */
  async writeInside({ host: address, dir, role }: Node, directory: string): Promise<string> {
    const host = addresses.indexOf(address);
    const container = await onHost(host, `cd ${dir} && docker compose ps -q ${role}`);
    const path = `${directory}/mine${this.files.length + 1}.dos`;
    const content = randomUUID();
    await onHost(host, `docker exec ${container} sh -c 'mkdir -p ${directory} && echo ${content} > ${path}'`);
    this.files.push({ host, container, path, content });
    return path;
  }

  private async filesWhere(test: (file: UserFile) => string): Promise<string[]> {
    const found: string[] = [];
    for (const file of this.files)
      if (await onHost(file.host, `if ${test(file)}; then echo found; fi`)) found.push(file.path);
    return found;
  }

  /** Returns the users' files that are still in the container in which they were written. */
  filesInside(): Promise<string[]> {
    return this.filesWhere(
      ({ container, path, content }) => `docker cp ${container}:${path} - | grep -qa ${content}`,
    );
  }

  override async findFiles(): Promise<string[]> {
    // Docker's own storage does not count as the host.
    const copied = ({ content }: UserFile): string => `grep -rqsx ${content} /opt`;
    return [...(await this.filesInside()), ...(await this.filesWhere(copied))];
  }
}
