// Decompresses one part of the engine. On the page's own thread that would hold up a tap for a second.
import { decompress } from "fzstd";

addEventListener("message", ({ data }: MessageEvent<ArrayBuffer>) =>
  postMessage(new Blob([decompress(new Uint8Array(data)) as Uint8Array<ArrayBuffer>])),
);
