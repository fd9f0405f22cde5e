import { allParts, partsInUse, type Part } from "./parts";

let isFirstVisit: boolean | undefined;

/** A first visit keeps the parts of the engine that it uses. A second visit keeps them all. */
export async function keepOffline(wanted: Part[] = []) {
  if (location.protocol === "file:" || !navigator.serviceWorker) return;
  const [workers, script] = [navigator.serviceWorker, new URL("apparat-offline.js", location.href).href];
  // Another site on this host may have a worker for a folder above this one.
  const keeper = () => (workers.controller?.scriptURL === script ? workers.controller : undefined);
  isFirstVisit ??= !keeper();
  if (!keeper()) await workers.register(script);
  while (!keeper()) await new Promise((changed) => workers.addEventListener("controllerchange", changed, { once: true }));
  keeper()!.postMessage(isFirstVisit ? [...partsInUse(), ...wanted] : allParts());
}
