import { worksheetKey } from "../cure/work";
import type { MendedChain } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { Markup } from "../shell/Markup";

/** The ring after the change that breaks it. The rules themselves stay as they are. */
export const Mended = ({ mended: { change, headline, ring } }: { mended: MendedChain }) => (
  <section class="mended card" aria-label="The mended ring">
    <h2>{change}</h2>
    {ring && <Markup html={ring} />}
    <p>
      <b>With this change:</b> {headline}
    </p>
    <button class="link on-screen" onClick={() => amendAddress({ fix: worksheetKey })}>
      Open the worksheet
    </button>
  </section>
);
