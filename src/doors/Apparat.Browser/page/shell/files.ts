import { useLayoutEffect, useState } from "preact/hooks";

/** Hands the visitor a text or some bytes as a file. */
export function download(name: string, content: BlobPart) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Takes files dropped anywhere on the page. Says whether one is being dragged over it. */
export function useDrop(take: (files: File[]) => void) {
  const [isOver, setOver] = useState(false);
  useLayoutEffect(() => {
    const handle = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      setOver(event.type === "dragover");
      if (event.type === "drop") take([...event.dataTransfer.files]);
    };
    const listening = new AbortController();
    for (const type of ["dragover", "dragleave", "drop"] as const) addEventListener(type, handle, { signal: listening.signal });
    return () => listening.abort();
  }, [take]);
  return isOver;
}
