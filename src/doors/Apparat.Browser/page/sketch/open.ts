import { historyOf, keyOf, reviewOf, saveReviewed } from "../by-laws/history";
import { Refusal } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { newId, ownOrganisations } from "../organisation/organisation";
import { linkTo } from "../shell/address";
import { versionIn } from "./link";

/** Opens the sketch of a link as an organisation of its own, unless this browser has just that one. */
export async function openSketch(sketch: string, watch: Watch) {
  const version = await versionIn(sketch);
  const same = ownOrganisations().find(({ id }) => historyOf(id) && keyOf(historyOf(id)!.version) === keyOf(version));
  const document = same?.id ?? newId();
  if (!same) {
    const review = await reviewOf(version, watch).catch((failure: Error) =>
      Promise.reject(failure instanceof Refusal ? new Error(`The rules in this link cannot be opened. ${failure.message}`) : failure),
    );
    void saveReviewed(document, { version, undo: [], redo: [] }, review);
  }
  location.replace(linkTo({ document }));
}
