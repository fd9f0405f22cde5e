import type { MendedChain } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { Markup } from "../shell/Markup";

/** The ring after the change that breaks it. The rules themselves stay as they are. */
export const Mended = ({ mended: { change, headline, ring, fix } }: { mended: MendedChain }) => (
  <section class="mended card" aria-label="The mended ring">
    <h2>{change}</h2>
    {ring && <Markup html={ring} />}
    <p>
      <b>With this change:</b> {headline}
    </p>
    {fix && (
      <button class="link on-screen" onClick={() => amendAddress({ fix: fix.key })}>
        Draft the motion
      </button>
    )}
  </section>
);
