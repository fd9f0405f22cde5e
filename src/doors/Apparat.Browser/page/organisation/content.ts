/** What a file holds. */
export type Content = string | ArrayBuffer;

export const bytesOf = (content: Content) => (typeof content === "string" ? new TextEncoder().encode(content).buffer : content);

/** An editor may have saved the file as UTF-16, or in the Western encoding of Windows. */
export function textOf(content: Content) {
  if (typeof content === "string") return content;
  const [first] = new Uint8Array(content);
  try {
    return new TextDecoder(first === 0xff ? "utf-16le" : first === 0xfe ? "utf-16be" : "utf-8", { fatal: true }).decode(content);
  } catch {
    return new TextDecoder("windows-1252").decode(content);
  }
}

const known = new WeakMap<ArrayBuffer, string>();

/** Tells contents apart. The browser's own digests are missing on a host without HTTPS. */
export function fingerprint(content: Content) {
  const buffer = bytesOf(content);
  if (!known.has(buffer)) {
    const bytes = new Uint8Array(buffer);
    let [a, b] = [1, 2];
    for (let i = 0; i < bytes.length; i++) {
      a = Math.imul(a ^ bytes[i]!, 0x9e3779b1);
      b = Math.imul(b ^ (a >>> 15), 0x5f356495);
    }
    known.set(buffer, [bytes.length, a >>> 0, b >>> 0].map((part) => part.toString(36)).join("-"));
  }
  return known.get(buffer)!;
}
