import type { PlayableContenderView } from "../engine/calls";
import { colourOf } from "./parts";

/** A plain likeness, drawn by the engine. */
export const Face = ({ chairs, person }: { chairs: PlayableContenderView[]; person: number }) => (
  <svg
    class="face"
    viewBox="0 0 64 64"
    aria-hidden="true"
    style={colourOf(person)}
    dangerouslySetInnerHTML={{ __html: chairs[person]!.face }}
  />
);
