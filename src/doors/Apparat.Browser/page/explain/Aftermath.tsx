import { explanation as view } from "./explanation";
import { Passages } from "./Passages";

/** The victims of the real story, with sources, and the note for teachers. */
export function Aftermath() {
  return (
    <section class="aftermath">
      <h2>What came after</h2>
      <div class="dated">
        <Passages of={view.aftermath} />
      </div>
      <details>
        <summary>A note for teachers</summary>
        {view.forTeachers.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </details>
    </section>
  );
}
