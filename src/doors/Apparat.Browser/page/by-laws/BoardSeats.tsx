import type { SeatingView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { quotes } from "./Quote";
import type { Settle } from "./settle";

/** The id under which the engine asks who fills the seats. */
const seatsId = "seats";

/** The seats of the board as dots, with the question that they leave open and a way to correct them. */
export function BoardSeats({ seats, settle }: { seats: SeatingView; settle: Settle }) {
  const [typed, setTyped, forget] = useDraft("who fills the seats", seats.words);

  async function submit(event: Event) {
    event.preventDefault();
    if (await settle({ rule: { id: seatsId, words: typed } })) forget(typed);
  }

  return (
    <div class="board-seats">
      {seats.shares.length > 0 && (
        <table aria-label="Who fills the seats">
          {seats.shares.map(({ filler, dots, seats, isInside }) => (
            <tr key={filler}>
              <th scope="row">{filler}</th>
              <td>
                <span class={isInside ? "inside" : ""} aria-hidden="true">
                  {dots}
                </span>{" "}
                {seats}
              </td>
            </tr>
          ))}
        </table>
      )}
      <details>
        <summary>{seats.question || "Who fills the seats"}</summary>
        {quotes(seats.clauses)}
        <form onSubmit={submit}>
          <label>
            Who fills how many seats
            <input required maxLength={500} spellcheck={false} value={typed} onInput={(e) => setTyped(e.currentTarget.value)} />
          </label>
          <p class="hint">Such as: 5 by the chair; up to 2 by the board; the rest by the members</p>
          <button class="primary">{typed === seats.words ? "Yes, that is right" : "Change the seats"}</button>
        </form>
      </details>
    </div>
  );
}
