import { today } from "../engine/engine";

export const inWords = (day: string) => new Date(`${day}T12:00`).toLocaleDateString("en-GB", { dateStyle: "long" });

/** Dates a result of an earlier day, and offers today's. */
export const KeptSince = ({ day, done, again, onAgain }: { day: string; done: string; again: string; onAgain(): void }) =>
  day !== today() && (
    <span>
      {" "}
      · {done} on {inWords(day)} ·{" "}
      <button class="link" onClick={onAgain}>
        {again}
      </button>
    </span>
  );
