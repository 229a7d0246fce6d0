// The command line masks whatever is assigned to a name like "password", so no program here has such a variable.
import type { ClientLanguage } from './words';

/** A node that clients connect to. An address is `host:port`, with an IPv6 host in brackets. */
export interface ClientNode {
  alias: string;
  role: string;
  address: string;
  /** Its further public names, and then its address inside the cluster. */
  otherAddresses: string[];
  https: boolean;
  /** Only accounts with COMPUTE_GROUP_EXEC may connect to a node in a group. */
  computeGroup?: string | undefined;
}

/** Literals for the clients that take a host and a port. `sites` is absent if there is no node to fail over to. */
interface Target {
  hostAndPort: string;
  sites: string | undefined;
  https: boolean;
}

/** All five languages read a JSON string as the same text. */
const literal = (text: string): string => JSON.stringify(text);

/** These clients split a site at its first colon, so they cannot take an IPv6 address. */
const siteOf = ({ address, otherAddresses }: ClientNode): string =>
  [address, ...otherAddresses].find((each) => !each.startsWith('[')) ?? address;

function targetOf(first: ClientNode, nodes: ClientNode[]): Target {
  // A connection uses one transport for all its sites.
  const sites = nodes.filter(({ https }) => https === first.https).map(siteOf);
  const [host = '', port] = siteOf(first).split(/:(?=\d+$)/);
  return {
    hostAndPort: `${literal(host)}, ${port}`,
    sites: sites.length > 1 ? sites.map(literal).join(', ') : undefined,
    https: first.https,
  };
}

// With failover, the clients wait without end for a site, and all but Java's retry a wrong password until
// the account is locked. Without it, `connect` returns false and `login` throws, so each program tries that first.
const WHY_PROBE = 'Sign in once first, because a connection with failover can retry without end.';

const pythonProbe = (sites: string, https: boolean): string => `sites = [${sites}]

# ${WHY_PROBE}
for site in sites:
    host, port = site.split(":")
    probe = ddb.session(${https ? 'enableSSL=True' : ''})
    if probe.connect(host, int(port)):
        probe.login(os.environ["DOLPHINDB_USER"], os.environ["DOLPHINDB_PASSWORD"])
        probe.close()
        break
else:
    raise SystemExit("Cannot connect to DolphinDB")

`;

const javaProbe = (https: boolean): string => `    // ${WHY_PROBE}
    static void check(String[] sites) throws Exception {
        for (String site : sites) {
            String[] parts = site.split(":");
            DBConnection probe = new DBConnection(${https ? 'false, true' : ''});
            if (!probe.connect(parts[0], Integer.parseInt(parts[1]))) continue;
            probe.login(env("DOLPHINDB_USER"), env("DOLPHINDB_PASSWORD"), true);
            probe.close();
            return;
        }
        throw new IllegalStateException("Cannot connect to DolphinDB");
    }

`;

/** `connect` encrypts the password if the library has OpenSSL. An encrypted `login` would throw without it. */
const cppProbe = (https: boolean): string => `// ${WHY_PROBE}
static void check(const std::vector<std::string>& sites) {
    for (const auto& site : sites) {
        auto colon = site.find(':');
        std::string host = site.substr(0, colon);
        int port = std::stoi(site.substr(colon + 1));
        dolphindb::DBConnection probe${https ? '(true)' : ''}, user${https ? '(true)' : ''};
        if (!probe.connect(host, port)) continue;
        probe.close();
        if (!user.connect(host, port, env("DOLPHINDB_USER"), env("DOLPHINDB_PASSWORD")))
            throw std::runtime_error("Cannot sign in to DolphinDB");
        user.close();
        return;
    }
    throw std::runtime_error("Cannot connect to DolphinDB");
}

`;

/** Its encrypted `login` garbles characters outside ASCII, and its `connect` does not encrypt either. */
const csharpProbe = (https: boolean): string => `    // ${WHY_PROBE}
    static void Check(string[] sites)
    {
        foreach (var site in sites)
        {
            var parts = site.Split(':');
            var probe = new DBConnection(${https ? 'false, true' : ''});
            if (!probe.connect(parts[0], int.Parse(parts[1]))) continue;
            probe.login(Env("DOLPHINDB_USER"), Env("DOLPHINDB_PASSWORD"), false);
            probe.close();
            return;
        }
        throw new Exception("Cannot connect to DolphinDB");
    }

`;

const python = ({ hostAndPort, sites, https }: Target): string => `# pip install "dolphindb>=3.0.4"
import os
import dolphindb as ddb

if not os.environ.get("DOLPHINDB_USER"):
    raise SystemExit("Set DOLPHINDB_USER")

${sites ? pythonProbe(sites, https) : ''}session = ddb.session(${https ? 'enableSSL=True' : ''})
if not session.connect(
    ${hostAndPort},
    os.environ["DOLPHINDB_USER"], os.environ["DOLPHINDB_PASSWORD"],${
      sites ? '\n    highAvailability=True,\n    highAvailabilitySites=sites,' : ''
    }
):
    raise SystemExit("Cannot connect to DolphinDB")
print(session.run("version()"))
session.close()
`;

const java = ({
  hostAndPort,
  sites,
  https,
}: Target): string => `// Connect.java. Maven: com.dolphindb:dolphindb-javaapi
import com.xxdb.DBConnection;

public class Connect {
    static String env(String name) {
        String value = System.getenv(name);
        if (value == null || value.isEmpty()) throw new IllegalStateException("Set " + name);
        return value;
    }

${sites ? javaProbe(https) : ''}    public static void main(String[] args) throws Exception {
        DBConnection conn = new DBConnection(${https ? 'false, true' : ''});${sites ? `\n        String[] sites = {${sites}};\n        check(sites);` : ''}
        if (!conn.connect(${hostAndPort},
                env("DOLPHINDB_USER"), env("DOLPHINDB_PASSWORD")${sites ? ', "", true, sites' : ''}))
            throw new IllegalStateException("Cannot connect to DolphinDB");
        System.out.println(conn.run("version()").getString());
        conn.close();
    }
}
`;

const cpp = ({
  hostAndPort,
  sites,
  https,
}: Target): string => `// Link with libDolphinDBAPI from github.com/dolphindb/api-cplusplus${https ? ', built with OpenSSL' : ''}
#include <cstdlib>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>
#include "DolphinDB.h"

static std::string env(const std::string& name) {
    const char* value = std::getenv(name.c_str());
    if (!value || !*value) throw std::runtime_error("Set " + name);
    return value;
}

${sites ? cppProbe(https) : ''}int main() {
    dolphindb::DBConnection conn${https ? '(true)' : ''};${sites ? `\n    std::vector<std::string> sites = {${sites}};\n    check(sites);` : ''}
    if (!conn.connect(${hostAndPort},
            env("DOLPHINDB_USER"), env("DOLPHINDB_PASSWORD")${sites ? ', "", true, sites' : ''}))
        throw std::runtime_error("Cannot connect to DolphinDB");
    std::cout << conn.run("version()")->getString() << std::endl;
    conn.close();
}
`;

const csharp = ({
  hostAndPort,
  sites,
  https,
}: Target): string => `// Reference the library from github.com/dolphindb/api-csharp
using System;
using dolphindb;

class Connect
{
    static string Env(string name) =>
        Environment.GetEnvironmentVariable(name) is string value && value != ""
            ? value : throw new Exception("Set " + name);

${sites ? csharpProbe(https) : ''}    static void Main()
    {
        var conn = new DBConnection(${https ? 'false, true' : ''});${sites ? `\n        string[] sites = {${sites}};\n        Check(sites);` : ''}
        if (!conn.connect(${hostAndPort},
                Env("DOLPHINDB_USER"), Env("DOLPHINDB_PASSWORD")${sites ? ', "", true, sites' : ''}))
            throw new Exception("Cannot connect to DolphinDB");
        Console.WriteLine(conn.run("version()").getString());
        conn.close();
    }
}
`;

/** Without an account, this client would sign in as admin with the default password. */
const javascript = ({
  address,
  https,
}: ClientNode): string => `// connect.mjs. Needs Node.js 24: npm install dolphindb && node connect.mjs
// This client has no failover. It connects to one node.${https ? '\n// If Node.js does not trust the certificate, name its file in NODE_EXTRA_CA_CERTS.' : ''}
import { DDB } from "dolphindb";

const { DOLPHINDB_USER: username, DOLPHINDB_PASSWORD: password } = process.env;
if (!username || !password) throw new Error("Set DOLPHINDB_USER and DOLPHINDB_PASSWORD");

const ddb = new DDB(${literal(`${https ? 'wss' : 'ws'}://${address}`)}, { username, password });
try {
  await ddb.connect();
  console.log(await ddb.execute("version()"));
} finally {
  ddb.disconnect();
}
`;

/** Returns a program in each language that connects to these nodes and prints the server's version. */
export function connectionSnippets(all: ClientNode[]): Partial<Record<ClientLanguage, string>> {
  const open = all.filter(({ computeGroup }) => !computeGroup);
  const nodes = open.length > 0 ? open : all;
  const [first] = nodes;
  if (!first) return {};
  const target = targetOf(first, nodes);
  return {
    python: python(target),
    java: java(target),
    cpp: cpp(target),
    csharp: csharp(target),
    javascript: javascript(first),
  };
}
