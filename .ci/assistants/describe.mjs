// Writes a description of "apparat mcp" to standard output, once it fits its schema:
//   describe.mjs VERSION manifest PLATFORM     manifest.json of the bundle for that platform
//   describe.mjs VERSION package               .mcp/server.json of the .NET tool
// SERVER_SCHEMA names a copy of the schema of server.json, which no package holds.
import fs from "node:fs";
import Ajv from "ajv";
import addFormats from "ajv-formats";

const [version, kind, target] = process.argv.slice(2);
const repository = process.env.GITHUB_REPOSITORY ?? "example/apparat";
const description = "Checks an assistant's quotations from by-laws, and does its sums for quorums, votes and deadlines.";
const folders = "The assistant may read the documents in these folders. Its provider then sees their text.";
const read = (file) => JSON.parse(fs.readFileSync(file, "utf8"));

function manifest(platform) {
  const system = { win: "win32", osx: "darwin", linux: "linux" }[platform.split("-")[0]];
  const program = system === "win32" ? "apparat.exe" : "apparat";
  const tools = read(new URL("../../src/doors/Apparat.Cli/Tools/Assisting/Texts/tools.json", import.meta.url));
  return {
    manifest_version: "0.3",
    name: "apparat",
    display_name: "Apparat",
    version,
    description,
    author: { name: "The Apparat authors" },
    license: "MIT",
    server: {
      type: "binary",
      entry_point: program,
      mcp_config: { command: `\${__dirname}/${program}`, args: ["mcp", "${user_config.folders}"] },
    },
    tools: tools.map(({ name, title }) => ({ name, description: title })),
    prompts_generated: true,
    compatibility: { platforms: [system] },
    user_config: { folders: { type: "directory", title: "Folders", description: folders, multiple: true, required: true } },
  };
}

const server = (one) => ({
  $schema: "https://static.modelcontextprotocol.io/schemas/2025-12-11/server.schema.json",
  name: `io.github.${repository}`,
  title: "Apparat",
  description,
  version,
  repository: { url: `https://github.com/${repository}`, source: "github" },
  packages: [{ ...one, transport: { type: "stdio" } }],
});

const tool = {
  registryType: "nuget",
  identifier: "Apparat.Cli",
  version,
  runtimeHint: "dnx",
  packageArguments: [
    { type: "positional", value: "mcp" },
    { type: "positional", valueHint: "folder", description: folders, format: "filepath", isRepeated: true },
  ],
};

const [result, schema] =
  kind === "manifest"
    ? [manifest(target), new URL("node_modules/@anthropic-ai/mcpb/schemas/mcpb-manifest-v0.3.schema.json", import.meta.url)]
    : [server(tool), process.env.SERVER_SCHEMA];
const ajv = addFormats(new Ajv({ strict: false }));
if (!schema) console.error("server.json was not checked: set SERVER_SCHEMA to a copy of its schema.");
else if (!ajv.validate(read(schema), result)) throw new Error(`The ${kind} file does not fit its schema: ${ajv.errorsText()}`);
console.log(JSON.stringify(result, null, 2));
