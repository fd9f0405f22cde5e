import type { Transport } from "./transport";

/** Calls `apparat open`, which sends lines of progress and then a line with the answer. */
export const native: Transport = async (request, { signal, progress }) => {
  const ended = () => new Error('The program has ended. Start "apparat open" again, and open the address that it prints.');
  const fail = () => Promise.reject(signal.aborted ? signal.reason : ended());
  const response = await fetch("call", { method: "POST", body: JSON.stringify(request), signal }).catch(fail);
  if (!response.ok || !response.body) throw new Error(await response.text());
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ;) {
    const { value, done } = await reader.read().catch(fail);
    if (done) throw ended();
    const lines = (rest + value).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) {
      if (line.startsWith("{")) return line;
      progress({ isLoading: false, done: Number(line) });
    }
  }
};

/** The address of `apparat open` changes at every start. Tabs from an earlier start take the new one from the tab that it opens. */
export function shareAddress() {
  const tabs = new BroadcastChannel("apparat-address");
  tabs.onmessage = ({ data }: MessageEvent<string>) => history.replaceState(null, "", data + location.hash);
  tabs.postMessage(location.pathname);
}
