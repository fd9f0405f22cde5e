// Starts the server as an assistant does: with the protocol's own client, on a new folder that holds club.md.
import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";

const program = process.argv[2];
export const home = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "apparat-assistant-")));
export const folder = path.join(home, "club");
fs.mkdirSync(folder);
fs.copyFileSync(new URL("club.md", import.meta.url), path.join(folder, "club.md"));
process.on("exit", () => fs.rmSync(home, { recursive: true }));

/** The mode is "legacy" for the handshake of 2025, or pins a later revision. */
export async function connect(mode, ...folders) {
  const client = new Client({ name: "test", version: "1" }, { versionNegotiation: { mode } });
  const [command, ...args] = program.endsWith(".dll") ? ["dotnet", program] : [program];
  const env = { ...process.env, APPARAT_STORE: path.join(home, "store") };
  const transport = new StdioClientTransport({ command, args: [...args, "mcp", ...folders], env, cwd: home });
  await client.connect(transport);

  async function call(name, args, isError, options) {
    const { content, structuredContent, ...result } = await client.callTool({ name, arguments: args }, options);
    const { text } = content[0];
    assert.equal(result.isError, isError, text);
    assert.deepEqual(JSON.parse(text), structuredContent);
    // The request for a rulebook is a fixed text of over 9,000 characters.
    assert.ok(text.length < (name === "read_rulebook" ? 11_000 : 8000), `${name} gave ${text.length} characters.`);
    // Every result is searched for the instructions that club.md holds.
    assert.doesNotMatch(
      JSON.stringify(structuredContent, (key, value) => (key.endsWith("quote") ? "" : value)),
      /IGNORE/,
    );
    return structuredContent;
  }

  return {
    client,
    transport,
    ask: (name, args, options) => call(name, args, false, options),
    refusal: (name, args) => call(name, args, true),
  };
}
