/** As in columns.mjs. */
const blockBytes = 4096;

/** Undoes `byColumns` of columns.mjs, in place. */
export function byRows(bytes: Uint8Array<ArrayBuffer>) {
  let length = 0;
  for (let at = 0; at < bytes.length; at += 1 + blockBytes) {
    const [row, block] = [bytes[at]!, bytes.subarray(at + 1, at + 1 + blockBytes)];
    bytes.set(row === 0 ? block : turnedBack(block, row), length);
    length += block.length;
  }
  return bytes.subarray(0, length);
}

function turnedBack(columns: Uint8Array, row: number) {
  const block = new Uint8Array(columns.length);
  let next = 0;
  for (let column = 0; column < row; column++) {
    let sum = 0;
    for (let at = column; at < block.length; at += row) block[at] = sum += columns[next++]!;
  }
  return block;
}
