import type { FunctionComponent } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Door } from "../shell/Site";
import { loadExplanation } from "./explanation";

export const explain: Door = {
  id: "explain",
  title: "How did Stalin win?",
  Page: afterExplanation(async () => (await import("./Explain")).Page, "main"),
  parts: ["history", "explanation"],
};

export const Aftermath = afterExplanation(async () => (await import("./Aftermath")).Aftermath, "div");

// These modules read the explanation as soon as they are imported.
function afterExplanation(imported: () => Promise<FunctionComponent>, Frame: "main" | "div"): FunctionComponent {
  let Shown: FunctionComponent | undefined;
  return () => {
    const [outcome, setOutcome] = useState<{ problem?: string }>();
    useEffect(() => {
      if (Shown || outcome) return;
      loadExplanation()
        .then(async () => void (Shown = await imported()))
        .then(() => setOutcome({}))
        .catch(({ message }: Error) => setOutcome({ problem: message }));
    }, [outcome]);
    if (Shown) return <Shown />;
    return (
      <Frame>
        {outcome ? (
          <>
            <p role="alert">{outcome.problem}</p> <button onClick={() => setOutcome(undefined)}>Try again</button>
          </>
        ) : (
          <progress aria-label="Loading" />
        )}
      </Frame>
    );
  };
}
