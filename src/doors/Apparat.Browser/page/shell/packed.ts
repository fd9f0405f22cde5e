// A value inside a link: its JSON, in the format of zlib and in URL-safe Base64.
// That format has a checksum, so a link that was cut off or changed does not open as something else.
import { base64 } from "../engine/engine";

export const damaged = "This link is damaged: a part of it is missing or was changed. Ask for it again, and copy all of it.";
export const tooNew = "This link was made by a newer version of Apparat. Open it there.";

/** Mail programs and chats break longer ones. */
export const longestLink = 8000;

const through = (bytes: BlobPart, stream: CompressionStream | DecompressionStream) =>
  new Response(new Blob([bytes]).stream().pipeThrough(stream));

export async function pack(value: object) {
  const packed = await base64(await through(JSON.stringify(value), new CompressionStream("deflate")).arrayBuffer());
  return packed.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

export async function unpack(packed: string): Promise<unknown> {
  const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  return through(bytes, new DecompressionStream("deflate")).json();
}
