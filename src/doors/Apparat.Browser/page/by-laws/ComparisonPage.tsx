import type { ComponentChildren } from "preact";
import type { ComparisonView } from "../engine/calls";
import { download } from "../shell/files";
import { Markup } from "../shell/Markup";

/** What a proposal would change, with a button that saves it. Further buttons may stand beside that. */
export const ComparisonPage = ({ view, children }: { view: ComparisonView; children?: ComponentChildren }) => (
  <>
    <Markup html={view.html} />
    <div class="actions">
      <button class="primary" onClick={() => download("comparison.html", view.page)}>
        Save the page to forward
      </button>
      {children}
    </div>
  </>
);
